//! The runs of the Code pane's files: what the Java driver gets, and what it must observe.

use std::collections::BTreeMap;

use lockstep_i18n::code::Source;
use lockstep_scenario::Program;
use lockstep_sim::base::ids::{GroupId, ProducerId};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::model::Version;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::session::Session;

use super::plan::{Plan, digest};

const SCENARIOS: &str = include_str!("../data/real_broker/code/scenarios.txt");
/// All runs share a cluster, so each needs its own topics and group.
const SHARED_NAMES: [&str; 3] = ["orders", "timeouts", "billing"];
const WITH_GRPC: Version = Version(5, 0, 0);

/// A scenario with one producer and one consumer group, on one release.
pub(super) struct Run {
    pub name: String,
    /// The name and the text of each input of the driver.
    pub files: [(&'static str, String); 4],
    /// The simulated listener calls, in the order in which they finished.
    calls: String,
}

impl Run {
    /// Returns the runs that a release supports.
    pub(super) fn all(release: &str) -> Vec<Self> {
        let mut runs = Vec::new();
        for entry in SCENARIOS.split("\n== ").skip(1) {
            let (name, source) = entry.split_once('\n').expect("a scenario follows its name");
            let healthy: Vec<&str> = source.lines().filter(|line| !is_failure(line)).collect();

            runs.extend(Self::new(name.to_owned(), &healthy.join("\n"), release));
            if source.lines().any(is_failure) {
                runs.extend(Self::new(format!("{name}-failing"), source, release));
            }
        }
        runs
    }

    /// Returns `None` if the scenario needs a gRPC client, and the release has no proxy.
    fn new(name: String, source: &str, release: &str) -> Option<Self> {
        let mut source = format!("model {release}\n{source}\n");
        for shared in SHARED_NAMES {
            source = source.replace(shared, &format!("{shared}-{name}"));
        }
        let program = lockstep_scenario::load(&source).unwrap_or_else(|e| panic!("{name}: {e:?}"));

        let session = play(&program);
        let code = Source::new(session.world(), session.journal());
        let consumer = code.consumer(GroupId(0), None);
        if consumer.is_grpc && program.model.version < WITH_GRPC {
            return None;
        }

        let plan = Plan::of(&program);
        let files = [
            ("OrderProducer.java", code.producer(ProducerId(0)).file),
            ("OrderConsumer.java", consumer.file),
            ("setup.sh", code.cluster(Some(GroupId(0))).file),
            ("steps.plan", format!("0\tscenario\tuntil={}\n{}", program.until_ms, plan.text())),
        ];
        Some(Self { name, files, calls: calls(&session) })
    }

    /// Returns the run's entry in the record: its name, a digest of its files, and its calls.
    pub(super) fn expected(&self) -> String {
        let texts: String = self.files.iter().map(|(_, text)| text.as_str()).collect();
        format!("== {} {}\n{}", self.name, digest(&texts), self.calls)
    }
}

fn is_failure(line: &str) -> bool {
    line.contains(" fails ") || line.contains(" throws ")
}

fn play(program: &Program) -> Session {
    let mut session = Session::new(program.seed, program.model.clone(), program.journal());
    session.run_until(program.until_ms);
    session
}

/// Writes the calls as `GeneratedRun.java` does.
fn calls(session: &Session) -> String {
    let mut attempts = BTreeMap::new();
    let mut text = String::new();

    for record in session.facts() {
        match record.fact {
            Fact::HandlingStarted { client, msg, attempt, .. } => {
                attempts.insert((client, msg), attempt);
            }
            Fact::HandlingEnded { client, msg, outcome, .. } => {
                let label = session.world().shared.label(msg);
                let attempt = attempts[&(client, msg)];
                let is_classic = session.world().clients[client.index()].classic().is_some();
                let result = match outcome {
                    Outcome::Success => "processed",
                    // The exception reaches the 4.x client, which has a log of its own.
                    Outcome::Exception if is_classic => "failed",
                    _ => "failed, logged",
                };
                text += &format!("{label} attempt {attempt} {result}\n");
            }
            _ => {}
        }
    }
    text
}
