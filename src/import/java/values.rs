//! The values of Java expressions, as far as the inputs give them.

use super::code::{Code, VariableRef};
use super::outline::Storage;
use super::span::{Call, Chain, Root, Span};
use super::tokens::Kind;
use crate::text::Text;

/// The most expressions that are evaluated for one value.
const BUDGET: u32 = 100;
const MAX_TEXT_BYTES: usize = 1_024;

/// Evaluates one expression, within a budget.
pub(super) struct Evaluator<'c, 'a> {
    code: &'c Code<'a>,
    /// Whether the configuration has a property.
    has_property: &'c dyn Fn(&str) -> bool,
    budget: u32,
    /// The first part whose value is not given.
    pub unknown: Option<Span<'a>>,
}

impl<'c, 'a> Evaluator<'c, 'a> {
    pub(super) fn new(code: &'c Code<'a>, has_property: &'c dyn Fn(&str) -> bool) -> Self {
        Self { code, has_property, budget: BUDGET, unknown: None }
    }

    /// Returns a string, whose Spring placeholders are not replaced yet.
    pub(super) fn text(&mut self, written: Span<'a>) -> Text {
        let expression = self.code.follow(written);
        let known = self.budget.checked_sub(1).and_then(|left| {
            self.budget = left;
            self.known_text(expression)
        });
        known.filter(|text| text.len() <= MAX_TEXT_BYTES).unwrap_or_else(|| {
            self.unknown.get_or_insert(written);
            Text::unknown(&self.identity(expression))
        })
    }

    /// A constant is the same wherever it is named. Anything else is like nothing else.
    fn identity(&self, expression: Span<'a>) -> String {
        let mut names = expression.tokens().iter().filter(|token| token.is_word());
        let is_constant = expression.tokens().len() <= 16
            && names.next().is_some_and(|first| first.is_capitalised())
            && !expression.chains().any(|chain| {
                self.code.variable_of(chain.whole).is_some_and(|one| !one.head().has("static"))
            });
        match self.code.variable_of(expression) {
            Some(variable) => format!("{:?}", variable.id()),
            None if is_constant => expression.tokens().iter().map(|token| token.text).collect(),
            None => format!("{:?}", expression.id()),
        }
    }

    fn known_text(&mut self, expression: Span<'a>) -> Option<Text> {
        if let [literal] = expression.tokens() {
            if literal.kind == Kind::Text {
                // Kotlin escapes the sign of a placeholder.
                return Some(Text::known(&literal.text.replace("\\$", "$")));
            } else if literal.text.parse::<u32>().is_ok() {
                return Some(Text::known(literal.text));
            }
        }
        (expression.split("?").len() == 1).then_some(())?;
        let parts = expression.split("+");
        if parts.len() > 1 {
            let mut all = Text::default();
            parts.into_iter().for_each(|part| all.push(&self.text(part)));
            return Some(all);
        }
        match self.code.variable_of(expression) {
            Some(variable) => self.configured(variable),
            None => self.result(&expression.chain()?),
        }
    }

    /// Returns the placeholder of the property that Spring binds to a variable.
    fn configured(&mut self, variable: VariableRef<'a>) -> Option<Text> {
        if let Some(value) = variable.head().annotation("Value") {
            return Some(self.text(value.attributes().next()?.1));
        }
        self.code.is_configured(variable).then_some(())?;
        let class = variable.file.class_around(variable.item.index)?;
        let annotation =
            variable.file.span(class.head.clone()).annotation("ConfigurationProperties")?;
        let (_, prefix) =
            annotation.attributes().find(|(name, _)| ["prefix", "value"].contains(name))?;
        let key = format!("{}.{}", self.text(prefix).get()?, variable.item.name);
        let initial = variable
            .file
            .is_at(variable.item.index + 1, &["="])
            .then(|| Span::expression(variable.file, variable.item.index + 2));
        Some(match initial.filter(|_| !(self.has_property)(&key)) {
            Some(initial) => self
                .range(initial)
                .map_or_else(|| self.text(initial), |(low, _)| Text::known(&low.to_string())),
            None => Text::known(&format!("${{{key}}}")),
        })
    }

    /// Returns the string that a chain of calls results in.
    fn result(&mut self, chain: &Chain<'a>) -> Option<Text> {
        let last = chain.calls.len().checked_sub(1)?;
        let (call, receiver) = (chain.calls[last], chain.receiver(last));
        let is_string = matches!(receiver.tokens(), [only] if only.is("String"));
        match (call.name, &call.arguments()[..]) {
            ("trim" | "intern", []) => Some(self.text(receiver)),
            ("valueOf", [value]) if is_string => Some(self.text(*value)),
            ("concat", [other]) => {
                let mut all = self.text(receiver);
                all.push(&self.text(*other));
                Some(all)
            }
            ("format", [pattern, values @ ..]) if is_string => {
                let pattern = self.text(*pattern);
                let mut parts = pattern
                    .get()
                    .filter(|text| text.matches('%').count() == values.len())?
                    .split("%s");
                let mut all = Text::known(parts.next()?);
                for (value, part) in values.iter().zip(parts) {
                    all.push(&self.text(*value));
                    all.push(&Text::known(part));
                }
                Some(all)
            }
            ("getProperty" | "getRequiredProperty", [key]) => {
                Some(Text::known(&format!("${{{}}}", self.text(*key).get()?)))
            }
            ("name", []) => self.enum_constant(receiver).map(|constant| Text::known(constant.name)),
            (getter, []) => self.getter(chain, receiver, getter),
            _ => None,
        }
    }

    /// Returns the constructor call of the enum constant that an expression names.
    fn enum_constant(&self, expression: Span<'a>) -> Option<Call<'a>> {
        let [.., class, _, constant] = self.code.follow(expression).tokens() else { return None };
        let class = self.code.class(class.text, expression.file)?;
        let index = *class.file.positions(constant.text, &class.item.body).first()?;
        class.file.is_before(index, &["{", ","]).then_some(())?;
        Call::at(class.file, index)
            .or(Some(Call { name: constant.text, list: class.file.span(index + 2..index + 2) }))
    }

    fn getter(&mut self, chain: &Chain<'a>, receiver: Span<'a>, name: &str) -> Option<Text> {
        let property =
            name.strip_prefix("get").filter(|rest| rest.is_char_boundary(1) && !rest.is_empty());
        let property =
            property.map_or(name.to_owned(), |rest| rest[..1].to_ascii_lowercase() + &rest[1..]);
        if let Some(constant) = self.enum_constant(receiver) {
            let class = self.code.class_around(constant.head())?;
            // Without a constructor, Lombok takes the fields in their order.
            let constructor = class.file.methods_named(class.item.name, &class.item.body).next();
            let position = match constructor {
                Some(method) => class
                    .file
                    .span(method.parameters.clone())
                    .split(",")
                    .iter()
                    .position(|one| one.has(&property)),
                None => Some(self.code.field(class, &property)?.position()),
            };
            return Some(self.text(*constant.arguments().get(position?)?));
        }
        let class =
            self.code.type_of(receiver).and_then(|(name, file)| self.code.class(name, file));
        if let Some(field) = class.and_then(|class| self.code.field(class, &property))
            && self.code.is_configured(field)
        {
            return self.configured(field);
        }
        let [method] = self.code.targets(chain.whole)[..] else { return None };
        let [result] = method.results().collect::<Vec<_>>()[..] else { return None };
        // The field of another object may have been set to anything.
        let is_mutable = |field: VariableRef<'_>| {
            field.item.storage == Storage::Field && !field.head().has("final")
        };
        let is_other = !matches!(chain.root, Root::Path(path) if path.start == path.end);
        if is_other && self.code.variable_of(result).is_some_and(is_mutable) {
            return None;
        }

        // Two local objects need not have the same unknown value.
        let is_local = self.code.variable_of(receiver).is_some_and(|one| !one.is_field());
        Some(self.text(result)).filter(|text| {
            !is_local || text.split(':').next().is_some_and(|topic| topic.get().is_some())
        })
    }

    /// Returns a value as a configuration file would have it: a number, a string, a boolean, the
    /// name of an enum constant, or the class of a new object.
    pub(super) fn setting(&mut self, written: Span<'a>) -> Text {
        if let Some((number, _)) = self.range(written).filter(|(low, high)| low == high) {
            return Text::known(&number.to_string());
        }
        self.budget = BUDGET;
        let expression = self.code.follow(written);
        let is_enum = |name: &str| {
            let enums = [
                "ConsumeMode",
                "MessageModel",
                "ConsumeFromWhere",
                "SelectorType",
                "FilterExpressionType",
                "Boolean",
            ];
            let imported =
                expression.file.import(name).is_some_and(|import| import.contains("rocketmq"));
            expression.has_any(&enums)
                || imported
                || ["ORDERLY", "CONCURRENTLY", "BROADCASTING", "CLUSTERING"].contains(&name)
                || name.starts_with("CONSUME_FROM_")
        };
        match expression.chain().filter(|chain| chain.calls.is_empty()).map(|chain| chain.root) {
            Some(Root::New { constructor, .. }) => Text::known(constructor.name),
            Some(Root::Path(path)) if self.code.variable(path).is_none() => {
                match path.tokens().last() {
                    Some(last)
                        if last.is_any(&["true", "false"])
                            || last.is_capitalised() && is_enum(last.text) =>
                    {
                        Text::known(last.text)
                    }
                    _ => self.text(written),
                }
            }
            _ => self.text(written),
        }
    }

    /// Returns the bounds of an integer that may be random. A `Duration` is in ms.
    pub(super) fn range(&mut self, expression: Span<'a>) -> Option<(i64, i64)> {
        self.budget = self.budget.checked_sub(1)?;
        let expression = self.code.follow(expression);
        for (sign, apply) in
            [("+", i64::checked_add as fn(i64, i64) -> Option<i64>), ("*", i64::checked_mul)]
        {
            if let [first, rest @ ..] = &expression.split(sign)[..]
                && !rest.is_empty()
            {
                return rest.iter().try_fold(self.range(*first)?, |(low, high), part| {
                    let other = self.range(*part)?;
                    apply(low, other.0).zip(apply(high, other.1))
                });
            }
        }
        let exact = |number| Some((number, number));
        match expression.tokens() {
            [number] if number.is_word() => {
                exact(number.text.trim_end_matches(['L', 'l']).replace('_', "").parse().ok()?)
            }
            [minus, _] if minus.is("-") => exact(self.range(expression.skip(1))?.0.checked_neg()?),
            [class, _, constant] if class.is("Integer") && constant.is("MAX_VALUE") => {
                exact(i32::MAX.into())
            }
            _ => {
                let call = *expression.chain()?.calls.last()?;
                let unit_ms = match (call.name, &call.arguments()[..]) {
                    ("random" | "nextDouble", []) => return Some((0, 1)),
                    ("nextInt" | "nextLong", [bound]) => return Some((0, self.range(*bound)?.1)),
                    ("nextInt" | "nextLong", [low, high]) => {
                        return Some((self.range(*low)?.0, self.range(*high)?.1));
                    }
                    ("ofMillis", _) => 1,
                    ("ofSeconds", _) => 1_000,
                    ("ofMinutes", _) => 60_000,
                    ("ofHours", _) => 3_600_000,
                    _ => return None,
                };
                let (low, high) = self.range(call.list)?;
                low.checked_mul(unit_ms).zip(high.checked_mul(unit_ms))
            }
        }
    }
}
