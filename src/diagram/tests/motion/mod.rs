//! Tests of motion, and the film that they share.

mod frames;
mod invariants;
mod layouts;
mod live;
mod narration;
mod storyboards;

use std::rc::Rc;

use lockstep_analysis::index::FactIndex;
use lockstep_analysis::processed::Processed;
use lockstep_sim::base::ids::{Ms, TopicId};
use lockstep_sim::world::World;
use lockstep_view::history::History;

use super::Player;
use crate::diagram::layout::Viewport;
use crate::diagram::motion::{interest, Drawing};
use crate::diagram::scene::{Cue, Source};
use crate::i18n::Locale;
use crate::state::activity::Activity;
use crate::state::lesson::stops::Stop;
use crate::state::motion::{Lookahead, Passage, Playhead};

/// A passage, with all that its frames need.
struct Film<'a> {
    player: &'a mut Player,
    passage: Rc<Passage>,
    cue: Cue,
    group: usize,
    topic: Option<TopicId>,
    history: History,
    processed: Processed,
    activity: Activity,
    index: FactIndex,
}

impl<'a> Film<'a> {
    /// Plans a passage with the cue of its destination, or with that of the playground.
    fn new(
        player: &'a mut Player,
        from: (Stop, Ms),
        to: (Stop, Ms),
        playground: Option<Cue>,
    ) -> Self {
        let (scene, _) = player.scene(to, Locale::En);
        let group = scene.group.map_or(0, |group| group.index());
        let topic = scene.stage.lanes.first().map(|lane| lane.queue.topic);
        let cue = playground.unwrap_or_else(|| {
            Cue::new(&player.scenario, &player.outline, (to.0, false), topic, Locale::En)
        });

        player.session.seek_time(from.1);
        let passage = match Lookahead::of(&player.session, from.1, to.1, &|| false) {
            Some(ahead) => {
                let last =
                    Cue::new(&player.scenario, &player.outline, (from.0, false), topic, Locale::En);
                Passage::plan(&ahead, from.0, to.0, &interest([&last, &cue], to.0, &player.outline))
            }
            None => Passage::flow(from, to),
        };

        Self {
            player,
            passage: Rc::new(passage),
            cue,
            group,
            topic,
            history: History::default(),
            processed: Processed::default(),
            activity: Activity::default(),
            index: FactIndex::default(),
        }
    }

    /// Moves the session, and indexes only the facts that it has reached so far.
    fn seek(&mut self, now_ms: Ms) {
        let session = &mut self.player.session;
        let is_forward = now_ms >= session.world().now_ms();
        session.seek_time(now_ms);

        if is_forward {
            let facts = session.facts();
            self.history.update(facts, 0, &|id| {
                session.world().clients.get(id.index()).map(|own| own.group())
            });
            self.processed.feed_up_to(session, facts.len());
            self.activity.feed(facts);
            self.index.update(facts, 0);
        }
    }

    fn source<'s>(&'s self, world: &'s World, now_ms: Ms, cue: &'s Cue) -> Source<'s> {
        let Player { scenario, session, outline } = &*self.player;
        let past = self.activity.until(world.event(), session.facts(), &self.index);
        Source {
            scenario,
            session,
            world,
            now_ms,
            past,
            history: &self.history,
            processed: &self.processed,
            outline,
            cue,
            group: self.group,
            topic: self.topic,
            legs: &[],
            nodes: &[],
            locale: Locale::En,
        }
    }

    fn resting_cue(&self, stop: Stop) -> Cue {
        if self.cue.playground.is_some() {
            return self.cue.clone();
        }
        Cue::new(&self.player.scenario, &self.player.outline, (stop, true), self.topic, Locale::En)
    }

    fn at_rest(&mut self, (stop, at_ms): (Stop, Ms), viewport: Viewport) -> Drawing {
        self.seek(at_ms);
        Drawing::still(
            &self.source(self.player.session.world(), at_ms, &self.resting_cue(stop)),
            viewport,
        )
    }

    fn playhead(&mut self, position_ms: f64) -> Playhead {
        let playhead = Playhead { passage: Rc::clone(&self.passage), position_ms };
        self.seek(playhead.now_ms());
        playhead
    }

    fn drawing(&mut self, position_ms: f64, viewport: Viewport) -> Drawing {
        let playhead = self.playhead(position_ms);
        let world = self.player.session.world_at(playhead.motion().unwrap().event, None);
        let source = self.source(&world, playhead.now_ms(), &self.cue);
        Drawing::in_passage(&source, viewport, &playhead, &|(stop, _)| self.resting_cue(stop))
    }
}
