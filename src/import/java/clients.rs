//! Recognises RocketMQ's objects in code, and collects the calls on each.

use std::ops::Range;

use super::code::{Code, VariableRef};
use super::outline::File;
use super::span::{Call, Chain, Root, Span};

/// The most calls of a chain whose receivers are examined.
pub(super) const MAX_RECEIVER_CALLS: usize = 32;
/// The most uses of a message's variable that are read.
pub(super) const MAX_MESSAGE_USES: usize = 200;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Consumer,
    Producer,
    Template,
    Bridge,
    /// A client or a builder that does not affect order.
    Other,
}

pub(super) fn of_type(name: &str, file: &File<'_>) -> Option<Kind> {
    let is_grpc = file.import(name).map_or(
        file.imports
            .iter()
            .all(|import| !import.contains("kafka") && !import.contains("openservices")),
        |import| import.contains("rocketmq"),
    );
    Some(match name {
        "DefaultMQPushConsumer" | "MQPushConsumer" => Kind::Consumer,
        "DefaultMQProducer" | "TransactionMQProducer" | "MQProducer" => Kind::Producer,
        "Producer" if is_grpc => Kind::Producer,
        "RocketMQTemplate" | "RocketMQClientTemplate" => Kind::Template,
        "StreamBridge" => Kind::Bridge,
        "PushConsumer" | "SimpleConsumer" | "ProducerBuilder" | "ClientConfigurationBuilder"
            if is_grpc =>
        {
            Kind::Other
        }
        "DefaultLitePullConsumer"
        | "DefaultMQPullConsumer"
        | "LitePullConsumer"
        | "DefaultMQAdminExt"
        | "DefaultRocketMQListenerContainer" => Kind::Other,
        _ => return None,
    })
}

/// Returns the kind of client that a call is made on.
pub(super) fn kind<'a>(receiver: Span<'a>, call: Call<'a>, code: &Code<'a>) -> Option<Kind> {
    let own = code.class_around(call.head()).map(|class| (class.item.name, class.file));
    let is_implicit = receiver.start == receiver.end;
    if let Some((name, file)) = if is_implicit { own } else { code.type_of(receiver) } {
        // A subclass's own method is the application's.
        let is_own = code
            .class(name, file)
            .is_some_and(|class| !code.methods(class, call.name, false).is_empty());
        let is_inherited = !is_implicit
            || call.name.starts_with("set")
            || call.name.to_ascii_lowercase().contains("send");
        let kind = code.type_names(name, file).into_iter().find_map(|name| of_type(name, file));
        return kind.filter(|_| is_inherited && (!is_own || receiver.has("super")));
    }
    let builders = ["newProducerBuilder", "ClientConfiguration"];
    if receiver.chain().is_some_and(|chain| {
        chain.calls.iter().any(|call| builders.contains(&call.name))
            || receiver.tokens()[0].is_any(&builders)
    }) {
        return Some(if receiver.has(builders[0]) { Kind::Producer } else { Kind::Other });
    }
    // Without a declaration, the name has to tell.
    let last = match receiver.chain()? {
        Chain { calls, .. } if !calls.is_empty() => calls[calls.len() - 1].name,
        Chain { root: Root::Path(path), .. } => path.tokens().last()?.text,
        _ => return None,
    };
    let is_getter = last.starts_with("get") || !receiver.tokens().last()?.is(")");
    let name = last.to_ascii_lowercase();
    let is_template_send =
        ["syncSend", "asyncSend", "sendOneWay"].iter().any(|start| call.name.starts_with(start));
    let message = call.arguments().first().map(|first| code.follow(*first));
    let has_message = message
        .and_then(|message| message.chain())
        .is_some_and(|chain| creates_message(&chain, code));
    if name.contains("mqtemplate") || name.contains("clienttemplate") || is_template_send {
        Some(Kind::Template)
    } else if name.ends_with("producer") && is_getter && !name.contains("kafka")
        || has_message && call.name.starts_with("send")
    {
        Some(Kind::Producer)
    } else if name.ends_with("consumer")
        && is_getter
        && (call.name.starts_with("set")
            || ["subscribe", "registerMessageListener"].contains(&call.name))
    {
        Some(Kind::Consumer)
    } else {
        (name == "streambridge").then_some(Kind::Bridge)
    }
}

/// Whether a chain starts a message of the classic client or of the 5.x one.
pub(super) fn creates_message<'a>(chain: &Chain<'a>, code: &Code<'a>) -> bool {
    match chain.root {
        Root::New { constructor, .. } if constructor.name == "Message" => {
            let file = chain.whole.file;
            let is_qualified = file.span(chain.whole.start..constructor.list.start).has("rocketmq");
            let is_imported = file.import("Message").map(|import| import.contains("rocketmq"));
            is_qualified || is_imported.unwrap_or_else(|| code.class("Message", file).is_none())
        }
        Root::New { constructor, .. } => constructor.name == "MessageBuilderImpl",
        _ => chain.calls.iter().any(|call| call.name == "newMessageBuilder"),
    }
}

/// The calls on an object.
pub(super) struct Object<'a> {
    pub calls: Vec<Call<'a>>,
    /// The calls that a condition may skip.
    pub conditional: Vec<(usize, usize)>,
    /// Whether it is also passed to other code, which may change it.
    pub escapes: bool,
}

impl<'a> Object<'a> {
    pub(super) fn of_calls(calls: Vec<Call<'a>>, escapes: bool) -> Self {
        Self { calls, conditional: Vec::new(), escapes }
    }

    pub(super) fn is_conditional(&self, call: Call<'a>) -> bool {
        self.conditional.binary_search(&call.list.id()).is_ok()
    }

    /// Adds the calls that other code makes on the same object.
    pub(super) fn merge(&mut self, mut other: Self) {
        self.calls.append(&mut other.calls);
        self.conditional.append(&mut other.conditional);
        self.conditional.sort_unstable();
        self.escapes |= other.escapes;
    }

    /// Collects the calls in the chain that creates an object, and on the variable that holds it.
    pub(super) fn created_by(chain: &Chain<'a>, most: usize, code: &Code<'a>) -> Self {
        let (file, start) = (chain.whole.file, chain.whole.start);
        let mut object = Self::of_calls(chain.calls.clone(), false);
        // In Kotlin, a type may stand between the name and the value.
        let name =
            start.checked_sub(if start > 3 && file.is_at(start - 3, &[":"]) { 4 } else { 2 });
        let name = name.filter(|_| file.is_before(start, &["="]));
        let path = name.map(|name| {
            file.span(name - if name > 1 && file.is_before(name, &["."]) { 2 } else { 0 }..name + 1)
        });
        let Some(variable) =
            path.and_then(|path| code.variable(path)).filter(|one| one.file.input == file.input)
        else {
            object.escapes = file.is_at(chain.whole.end, &["."]);
            return object;
        };
        let all = file.assignments(variable.item);
        let is_other = |index: &&usize| {
            Some(**index) != name
                && file.is_at(**index + 1, &["="])
                && !file.is_at(**index + 2, &["null"])
                && variable.is_at(**index)
        };
        let split = all.partition_point(|index| *index < start);
        let has_earlier = all[..split].iter().rev().take(8).any(|index| is_other(&index));
        let from = if has_earlier { start } else { variable.item.scope.start };
        let method = |index| file.method_around(index).map(|method| method.index);
        // The branches of a condition each create the object that the code after them configures.
        let is_in_same_block = |index: &&usize| {
            file.parents(start).any(|open| Some(open) == file.tokens[**index].parent)
                || file.tokens[**index].parent.is_none()
                || method(**index) != method(start)
        };
        let until = all[split..].iter().take(64).filter(is_other).find(is_in_same_block).copied();
        object.add_uses(
            variable,
            chain.whole,
            from..until.unwrap_or(variable.item.scope.end),
            most,
        );
        object
    }

    /// Collects the calls on a variable that holds an object from elsewhere.
    pub(super) fn held_by(variable: VariableRef<'a>) -> Self {
        let mut object = Self::of_calls(Vec::new(), true);
        let declaration = variable.file.span(variable.item.index..variable.item.index + 1);
        object.add_uses(variable, declaration, variable.item.scope.clone(), usize::MAX);
        object
    }

    /// Collects the calls on a name that nothing declares.
    pub(super) fn named(name: Span<'a>) -> Self {
        let (file, mut calls) = (name.file, Vec::new());
        let word = name.tokens().last().map_or("", |token| token.text);
        for index in file.positions(word, &(0..file.tokens.len())) {
            calls.extend(Chain::at(file, *index).into_iter().flat_map(|chain| chain.calls));
        }
        Self::of_calls(calls, true)
    }

    fn add_uses(
        &mut self,
        variable: VariableRef<'a>,
        origin: Span<'a>,
        range: Range<usize>,
        most: usize,
    ) {
        let file = variable.file;
        let uses = file.positions(variable.item.name, &range).iter().take(most);
        for index in
            uses.copied().filter(|index| *index != variable.item.index && variable.is_at(*index))
        {
            let Some(chain) = Chain::at(file, index).filter(|_| !file.is_at(index + 1, &["("]))
            else {
                continue;
            };
            let is_direct = matches!(chain.root, Root::Path(path) if path.tokens().len() == 1);
            if is_direct && !chain.calls.is_empty() {
                if chain.whole.is_conditional_for(origin) {
                    self.conditional.extend(chain.calls.iter().map(|call| call.list.id()));
                }
                self.calls.extend(chain.calls);
            } else {
                let is_collected = file
                    .parents(index)
                    .next()
                    .is_some_and(|open| file.is_before(open, &["add", "put"]));
                self.escapes |= !is_collected
                    && !file.is_at(index + 1, &["=", "==", "!=", "::"])
                    && !file.is_before(index, &["return", "==", "!="]);
            }
        }
        self.conditional.sort_unstable();
    }
}
