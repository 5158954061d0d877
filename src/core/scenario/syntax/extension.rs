//! The parts of a statement for which the released syntax tree has no field. They
//! are read from the statement's line when it is compiled.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::fact::StopKind;
use lockstep_sim::protocol::property::{Property, PropertyKind};

use super::captures::{Capture, Captures, Value};
use super::lex::lex;
use super::names::Declared;
use super::span::{SourceLine, Spanned};
use super::statement::captures;

const ROLLING_RESTART: &str = "rolling-restart";

/// The options of a rolling restart.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Restart {
    pub how: StopKind,
    pub down_ms: Option<Ms>,
    pub every_ms: Option<Ms>,
}

#[derive(Debug, Default)]
pub(crate) struct Extension {
    /// The options that are properties, each with the span of its keyword and value.
    pub properties: Vec<Spanned<Property>>,
    pub restart: Option<Restart>,
}

impl Extension {
    /// Reads a line that declares or changes `group`.
    pub fn of(line: SourceLine<'_>, group: &str) -> Self {
        let options = || PropertyKind::ALL.iter().filter(|kind| kind.descriptor().is_option);
        let mut keywords = options().map(|kind| kind.descriptor().keyword).chain([ROLLING_RESTART]);
        if !keywords.any(|keyword| line.text.contains(keyword)) {
            return Self::default();
        }
        let declared = Declared::of_group(group);
        let c = Captures { list: captures(line, &declared).unwrap_or_default(), mismatches: 0 };
        let property = |[keyword, value]: &[Capture; 2]| {
            let Value::Number(number) = value.value else { return None };
            let kind = options().find(|kind| kind.descriptor().keyword == value.name)?;
            let span = keyword.span.to(value.span);
            Some(Spanned { value: Property::new(*kind, group, number, "")?, span })
        };
        let restart = c.has(ROLLING_RESTART).then(|| Restart {
            how: if c.has("kill") { StopKind::Crash } else { StopKind::Clean },
            down_ms: c.ms("down"),
            every_ms: c.ms("every"),
        });
        Self { properties: c.list.array_windows().filter_map(property).collect(), restart }
    }
}

/// Whether the line of a load has the option `with the same keys`.
pub(crate) fn keeps_keys(line: SourceLine<'_>) -> bool {
    let tokens = lex(line.text, false).tokens;
    tokens.array_windows().any(|[first, second]| {
        first.raw.eq_ignore_ascii_case("same") && second.raw.eq_ignore_ascii_case("keys")
    })
}
