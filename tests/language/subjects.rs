//! Tests that a subject exists in the world from the time of its creation.

use lockstep_sim::base::ids::{MessageQueue, MsgId};
use lockstep_sim::session::Session;
use lockstep_sim::world::subject::Subject;

#[test]
fn subject_exists_from_its_creation() {
    let text = "topic orders FIFO 1 queue\ngroup billing reads orders orderly\nproducer p1\n\
                    at 2s c1 joins billing\nat 3s p1 sends A1\nrun until 8s\n";
    let program = lockstep_scenario::load(text).unwrap_or_else(|p| panic!("{p:?}"));
    let mut run = Session::new(program.seed, program.model.clone(), program.journal());
    run.run_until(8_000);
    let names = &run.world().shared.names;
    let topic = names.topic("orders").expect("it is declared");
    let broker = names.broker("broker").expect("it is the only one");
    let subjects = [
        Subject::Client(names.client("c1").expect("it joined")),
        Subject::Message(MsgId(0)),
        Subject::Queue(MessageQueue { topic, broker, id: 0 }),
        Subject::Lock(MessageQueue { topic, broker, id: 0 }),
        Subject::Producer(names.producer("p1").expect("it is declared")),
        Subject::MessageGroup(names.series("A").expect("it was sent")),
        Subject::Level(3),
    ];
    let there = |run: &Session| subjects.map(|thing| thing.is_in(run.world()));
    assert_eq!(there(&run), [true; 7]);
    run.seek_time(2_500);
    assert_eq!(there(&run)[..2], [true, false]);
    run.seek_event(0);
    assert_eq!(there(&run), [false, false, false, false, false, false, true]);
}
