//! Java fragments: the classic client, rocketmq-spring's annotation and template, and the 5.x
//! builders. The code need not compile. A call belongs to the consumer that its receiver names, or
//! else to the one that was created last.

mod consumers;
mod producers;
mod tokens;
mod values;

use tokens::{arguments, inside, tokens, Kind, Token};
use values::{assignment, Expression, Variables};

use crate::reader::{excerpt, At, Reader};
use crate::spring::Properties;
use crate::Status;

/// A method call, a constructor call or an annotation.
struct Call<'t, 'a> {
    name: &'a str,
    arguments: Vec<Expression<'t, 'a>>,
    /// The tokens before the name, and those from the opening bracket on.
    before: Expression<'t, 'a>,
    after: Expression<'t, 'a>,
    at: At,
}

impl<'a> Call<'_, 'a> {
    fn is_constructor(&self) -> bool {
        self.before.last().is_some_and(|token| token.is("new"))
    }

    /// Returns the variable that the method is called on, or that the new object is assigned to.
    fn variable(&self) -> Option<&'a str> {
        match self.before {
            [.., name, dot] if dot.is(".") && name.kind == Kind::Word => Some(name.text),
            [.., name, sign, new] if sign.is("=") && new.is("new") => Some(name.text),
            _ => None,
        }
    }
}

/// The context for evaluating an expression and reporting on it.
struct Scope<'s, 't, 'a, 'r> {
    variables: Variables<'t, 'a>,
    spring: &'s Properties,
    reader: &'s mut Reader<'r>,
}

impl<'t, 'a> Scope<'_, 't, 'a, '_> {
    /// Returns a string with its placeholders replaced. Reports one that the inputs do not give.
    fn text(&mut self, expression: Expression<'t, 'a>) -> Option<String> {
        let at = expression.first()?.at;
        match self.variables.text(expression) {
            Some(text) => self.spring.resolve(&text, at, self.reader),
            None => self.unknown(expression),
        }
    }

    /// Like [`Self::text`], for the value of a setting.
    fn setting(&mut self, expression: Expression<'t, 'a>) -> Option<String> {
        let at = expression.first()?.at;
        match self.variables.setting(expression) {
            Some(text) => self.spring.resolve(&text, at, self.reader),
            None => self.unknown(expression),
        }
    }

    fn unknown<T>(&mut self, expression: Expression<'t, 'a>) -> Option<T> {
        let source: String = expression.iter().take(20).map(|token| token.text).collect();
        let text = self.reader.text.no_value(&excerpt(&source));
        self.reader.note(Status::Missing, Some(expression.first()?.at), text);
        None
    }

    /// Returns a topic. All that the inputs do not name are taken for the same one.
    fn topic(&mut self, name: Option<&str>, at: At) -> Option<usize> {
        match name {
            Some(name) => self.reader.topic(name, Some(at)),
            None => self.reader.unnamed_topic(at, "topic-1"),
        }
    }
}

pub(crate) fn read(inputs: &[String], spring: &Properties, reader: &mut Reader<'_>) {
    let files: Vec<Vec<Token<'_>>> =
        inputs.iter().enumerate().map(|(index, text)| tokens(index, text)).collect();
    let mut scope = Scope { variables: Variables::default(), spring, reader };
    for file in files.iter().rev() {
        for (name, value) in (0..file.len()).rev().filter_map(|index| assignment(&file[index..])) {
            scope.variables.assign(name, value);
        }
    }
    let (mut consumers, mut producers) =
        (consumers::Consumers::default(), producers::Producers::default());
    for file in &files {
        consumers.start_input();
        for (index, token) in file.iter().enumerate() {
            // A constructor's `this.topic = topic` must not hide the field's value.
            let assigned = assignment(&file[index..])
                .filter(|(name, value)| !matches!(value, [same] if same.is(name)));
            assigned.into_iter().for_each(|(name, value)| scope.variables.assign(name, value));
            let (before, after) = (&file[..index], &file[index + 1..]);
            consumers.word(token);
            producers.word(token, before, after, &scope);
            if token.kind == Kind::Word && after.first().is_some_and(|next| next.is("(")) {
                let call = Call {
                    name: token.text,
                    arguments: arguments(inside(after)),
                    before,
                    after,
                    at: token.at,
                };
                if !producers.call(&call, &mut scope) {
                    consumers.call(&call, &mut scope);
                }
            }
        }
    }
    consumers.finish(&mut scope);
    producers.finish(&mut scope);
}
