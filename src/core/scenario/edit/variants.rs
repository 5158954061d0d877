//! Scenario variants with a single change, for side-by-side comparison.

use crate::input::normalize;
use lockstep_sim::base::listener::ListenerKind;

use crate::compile::load;
use crate::diagnostic::Diagnostic;
use crate::syntax::action::Action;
use crate::syntax::ast::{Line, LineKind, Scenario, Statement};
use crate::syntax::parse::parse;
use crate::syntax::prose::lex_statement;

/// A single change to a scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Variant {
    /// Every consumer group uses a concurrent listener.
    Concurrent,
    /// Every consumer group uses an orderly listener.
    Orderly,
    /// A failed message blocks its whole queue.
    BlocksQueue,
    /// A failed message blocks only its message group.
    BlocksMessageGroup,
    /// Behaviour of RocketMQ 4.9.
    Model49,
    /// Behaviour of RocketMQ 5.1.
    Model51,
    /// Behaviour of RocketMQ 5.3.
    Model53,
    /// Behaviour of RocketMQ 5.5.
    Model55,
    /// The `documents` model: 5.3, except that a failed message blocks only its message group.
    Documents,
}

impl Variant {
    /// All variants, in menu order.
    pub const ALL: [Self; 9] = [
        Self::Concurrent,
        Self::Orderly,
        Self::BlocksQueue,
        Self::BlocksMessageGroup,
        Self::Model49,
        Self::Model51,
        Self::Model53,
        Self::Model55,
        Self::Documents,
    ];

    /// Returns the name used in links and on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Self::Concurrent => "concurrent",
            Self::Orderly => "orderly",
            Self::BlocksQueue => "blocking-queue",
            Self::BlocksMessageGroup => "blocking-message-group",
            Self::Model49 => "model-4.9",
            Self::Model51 => "model-5.1",
            Self::Model53 => "model-5.3",
            Self::Model55 => "model-5.5",
            Self::Documents => "documents",
        }
    }

    /// Looks up a variant by name.
    pub fn of_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|variant| variant.name() == name)
    }

    /// Returns the keyword and value of the run setting that selects this variant, if there is one.
    fn head(self) -> Option<(&'static str, &'static str)> {
        Some(match self {
            Self::Concurrent | Self::Orderly => return None,
            Self::BlocksQueue => ("blocking", "queue"),
            Self::BlocksMessageGroup => ("blocking", "message-group"),
            Self::Model49 => ("model", "4.9"),
            Self::Model51 => ("model", "5.1"),
            Self::Model53 => ("model", "5.3"),
            Self::Model55 => ("model", "5.5"),
            Self::Documents => ("model", "documents"),
        })
    }

    /// Returns the source with the variant applied. Expectations are removed, because they describe the
    /// original run. Returns `None` if the variant has no effect.
    ///
    /// # Errors
    /// Returns the diagnostics of the original or the modified source.
    pub fn apply(self, text: &str) -> Result<Option<String>, Vec<Diagnostic>> {
        let before = load(text)?;
        let scenario = parse(&normalize(text)).scenario;
        let changed = match self.head() {
            Some((keyword, value)) => with_head(&scenario, keyword, value),
            None => with_listener(&scenario, self == Self::Concurrent),
        };
        let after = load(&changed)?;
        let same = before.model == after.model && before.journal() == after.journal();
        Ok((!same).then_some(changed))
    }
}

/// Returns all lines except expectations.
fn lines(scenario: &Scenario) -> impl Iterator<Item = &Line> {
    let mut expects = false;
    scenario.lines.iter().filter(move |line| {
        expects = match &line.kind {
            LineKind::Statement(statement) => matches!(**statement, Statement::Expect(_)),
            LineKind::Continuation => expects,
            _ => false,
        };
        !expects
    })
}

fn with_head(scenario: &Scenario, keyword: &str, value: &str) -> String {
    let is_it = |line: &Line| match &line.kind {
        LineKind::Statement(statement) => match &**statement {
            Statement::Model(_) => keyword == "model",
            Statement::Blocking(_) => keyword == "blocking",
            _ => false,
        },
        _ => false,
    };
    let acts = |line: &Line| matches!(&line.kind, LineKind::Statement(s) if matches!(**s, Statement::Do(..)));
    let present = scenario.lines.iter().any(is_it);
    let (mut text, mut inserted) = (String::new(), present);
    for line in lines(scenario) {
        if is_it(line) {
            text.push_str(&format!("{keyword:<12}{value}{}", line.eol.text()));
            continue;
        }
        if !inserted && acts(line) {
            inserted = true;
            text.push_str(&format!("{keyword:<12}{value}\n"));
        }
        text.push_str(&line.text);
        text.push_str(line.eol.text());
    }
    text
}

fn with_listener(scenario: &Scenario, concurrent: bool) -> String {
    let mut text = String::new();
    for line in lines(scenario) {
        let listener = match &line.kind {
            LineKind::Statement(statement) => match &**statement {
                Statement::Do(_, action) => match &**action {
                    Action::Group { listener, .. } => Some(*listener),
                    _ => None,
                },
                _ => None,
            },
            _ => None,
        };
        let lexed = lex_statement(&line.text);
        let (from, to): (&[&str], &str) = match concurrent {
            true => (&["orderly", "fifo"], "concurrent"),
            false => (&["concurrent"], "orderly"),
        };
        let other = listener.is_some_and(|l| (l == ListenerKind::Orderly) == concurrent);
        let word = lexed.tokens.iter().find(|token| other && from.contains(&token.raw));
        match word {
            Some(word) => {
                text.push_str(&line.text[..word.start]);
                text.push_str(to);
                text.push_str(&line.text[word.end..]);
            }
            None => text.push_str(&line.text),
        }
        text.push_str(line.eol.text());
    }
    text
}
