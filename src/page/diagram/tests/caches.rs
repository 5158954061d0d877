//! The cache rows show the caches of the engine.

use lockstep_sim::base::ids::{ClientId, MessageQueue, MsgId};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::session::Session;

use super::{Fixture, LESSONS, VIEWPORTS, assert_texts, texts};
use crate::diagram::layout::{Anchor, Picture};
use crate::diagram::scene::{Consumer, Task};
use crate::i18n::Locale;
use crate::lesson::stops::stops;

/// Returns the messages of a queue that a consumer has pulled and not finished, by their offsets.
fn pulled(session: &Session, id: ClientId, queue: MessageQueue) -> Vec<MsgId> {
    let client = session.world().clients[id.index()].classic();
    let cache = client.and_then(|client| client.process_queue(queue));
    let Some(cache) = cache.filter(|cache| !cache.dropped) else { return Vec::new() };

    // An orderly listener takes a message only when it starts it.
    let is_concurrent = client.is_some_and(|client| client.listener == ListenerKind::Concurrent);
    let taken = cache.taken().iter().filter(|_| is_concurrent);

    let mut all: Vec<_> = taken.chain(cache.waiting()).collect();
    all.sort_by_key(|cached| cached.offset);
    all.into_iter().map(|cached| cached.msg).collect()
}

/// Whether a message is in a listener call of a consumer, or waits for a retry in its slot.
fn is_started(session: &Session, consumer: &Consumer, id: ClientId, msg: MsgId) -> bool {
    let client = session.world().clients[id.index()].classic().unwrap();
    let running = client.calls.iter().filter(|call| call.running);
    running.flat_map(|call| &call.batch).any(|cached| cached.msg == msg)
        || consumer.tasks.iter().filter_map(Task::chip).any(|chip| chip.name.msg == msg)
}

#[test]
fn the_cached_tokens_equal_the_cache_of_the_engine() {
    let mut compared = 0;
    for (lesson, text) in LESSONS {
        let mut fixture = Fixture::with_id(lesson, text);
        for stop in stops(&fixture.scenario.program, true) {
            let (scene, cue) = fixture.scene(stop, Locale::En);
            if !cue.parts.cache || scene.inside.is_some() {
                continue;
            }

            let session = &fixture.session;
            let picture = Picture::of(&scene, &cue, VIEWPORTS[0], Locale::En);
            for consumer in &scene.consumers {
                let Some(id) = consumer.id else { continue };
                for queue in &scene.queues {
                    let mut waiting = pulled(session, id, queue.queue);
                    waiting.retain(|msg| {
                        !consumer.has_ended && !is_started(session, consumer, id, *msg)
                    });

                    let cache = consumer.caches.iter().find(|cache| cache.queue == queue.queue);
                    assert_eq!(
                        cache.map_or(0, |cache| cache.len),
                        waiting.len(),
                        "{lesson} {stop:?}"
                    );
                    for (chip, msg) in cache.iter().flat_map(|cache| &cache.chips).zip(waiting) {
                        assert_eq!(chip.name.msg, msg, "{lesson} {stop:?}");

                        let place = picture.at(&Anchor::Cached(id, msg));
                        let mut tokens =
                            picture.items.iter().filter(|item| item.message() == Some(msg));
                        compared += usize::from(tokens.any(|item| Some(item.rect) == place));
                    }
                }
            }
        }
    }
    assert!(compared > 100, "{compared}");
}

#[test]
fn the_core_course_shows_the_cache_from_its_fourth_lesson_on() {
    let before = texts(&Fixture::lesson("core-03-sending-in-order").step(2));
    assert_texts(&before, &[], &["Cached", "cached"]);

    let introduced = texts(&Fixture::lesson("core-04-one-queue-or-many").step(0));
    assert_texts(&introduced, &["Cached", "cached", "in flight"], &["ready"]);
}
