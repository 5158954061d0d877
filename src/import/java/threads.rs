//! Decides which thread runs a piece of code.

use super::Scope;
use super::code::{Code, MethodRef};
use super::library::{runs_inline, suggests_deferral};
use super::site::{Form, Site};
use super::span::Span;
use crate::words::Words;

/// Calls that always start work on another thread.
const ASYNC_CALLS: Words = Words(
    "runAsync supplyAsync execAsync startVirtualThread thenRunAsync thenAcceptAsync \
     thenApplyAsync thenComposeAsync whenCompleteAsync",
);
/// Calls that do so on an executor.
const EXECUTOR_CALLS: Words = Words("submit execute schedule submitListenable invokeAll");
const EXECUTORS: Words = Words(
    "Executor Executors ExecutorService ScheduledExecutorService ThreadPoolExecutor Timer \
     ScheduledThreadPoolExecutor ForkJoinPool TaskExecutor AsyncTaskExecutor TaskScheduler \
     ThreadPoolTaskExecutor ThreadPoolTaskScheduler ListeningExecutorService ThreadUtil",
);
pub(super) const FUNCTIONS: Words =
    Words("Runnable Callable Supplier Consumer BiConsumer Function BiFunction Predicate TimerTask");
/// Library types whose callbacks are not run at the same time, or are checked as listeners.
const SERIAL_CALLBACKS: Words = Words(
    "CommandLineRunner ApplicationRunner InitializingBean DisposableBean AutoCloseable Closeable \
     Serializable ServiceImpl IService RocketMQListener MessageListenerOrderly \
     RocketMQPushConsumerLifecycleListener",
);

/// Whether a library call starts work on another thread.
pub(super) fn starts_thread<'a>(site: Site<'a>, code: &Code<'a>) -> bool {
    if site.name != "start" && !EXECUTOR_CALLS.has(site.name) {
        return ASYNC_CALLS.has(site.name);
    }

    match site.lineage(code).iter().find_map(|one| code.types_of(*one)) {
        Some(types) => types.iter().any(|name| *name == "Thread" || EXECUTORS.has(name)),
        // A fragment need not declare its pool.
        None => {
            let name = site.receiver.shown().to_ascii_lowercase();
            Words("executor pool thread scheduler").any_in(&name) && takes_task(site, code)
        }
    }
}

/// Whether the receiver of a call is an executor with one thread, which outlives the call.
pub(super) fn has_one_thread<'a>(site: Site<'a>, scope: &Scope<'_, 'a, '_>) -> bool {
    let value = scope.code.follow(site.receiver);
    let is_shared = scope.code.variable_of(site.receiver).is_some_and(|one| one.is_field());
    let Some(creation) = Site::last_of(value).filter(|_| is_shared) else { return false };

    let is_one =
        |index| creation.arguments().get(index).and_then(|size| scope.number(*size)) == Some(1);
    match creation.name {
        "newSingleThreadExecutor" => true,
        "newFixedThreadPool" => is_one(0),
        "ThreadPoolExecutor" => is_one(1) && !value.has("CallerRunsPolicy"),
        _ => false,
    }
}

/// Whether an expression is a lambda, a method reference or an anonymous class with methods.
pub(super) fn is_function_literal(value: Span<'_>) -> bool {
    value.lambda().is_some()
        || matches!(value.tokens(), [.., sign, name] if sign.is("::") && !name.is("class"))
        || matches!(value.tokens(), [.., last, close] if close.is("}") && last.is_any(&["}", ")"]))
            && !value.has("Object")
}

/// Whether a call is given a function or an executor.
pub(super) fn takes_task<'a>(site: Site<'a>, code: &Code<'a>) -> bool {
    let is_task = |argument: Span<'a>| {
        let types = code.types_of(argument).unwrap_or_default();
        is_function_literal(code.follow(argument))
            || types.iter().any(|name| FUNCTIONS.has(name) || EXECUTORS.has(name))
    };
    site.has_block && site.form == Form::Method || site.arguments().into_iter().any(is_task)
}

/// Returns the names of the annotations of a method and of its class.
fn annotations(method: MethodRef<'_>) -> impl Iterator<Item = &str> {
    let file = method.file;
    let class = file.class_around(method.item.index).map(|class| class.head.clone());
    let indices = method.item.head.clone().chain(class.unwrap_or_default());
    indices
        .filter(move |index| file.is_annotation(*index))
        .map(move |index| file.tokens[index].text)
}

pub(super) fn is_async(method: MethodRef<'_>) -> bool {
    annotations(method).any(|name| name == "Async")
}

/// Whether an annotation may move a method to another thread. One of the project's own may stand
/// for `@Async`, or select an aspect.
pub(super) fn may_be_async<'a>(method: MethodRef<'a>, code: &Code<'a>) -> bool {
    annotations(method).any(|name| {
        suggests_deferral(name) && !name.starts_with("Enable")
            || code.class(name, method.file).is_some()
    })
}

/// Whether several threads may run a span, as far as the project's own code decides that.
pub(super) fn is_in_task<'a>(span: Span<'a>, scope: &Scope<'_, 'a, '_>) -> bool {
    scope.caller_budget == 0
        || scope.callers.any_above(span, scope.code, |place| is_task_code(place, scope.code))
}

/// Whether a timer runs a span.
pub(super) fn is_scheduled<'a>(span: Span<'a>, scope: &Scope<'_, 'a, '_>) -> bool {
    scope.caller_budget > 0
        && scope.callers.any_above(span, scope.code, |place| {
            let method = scope.code.method_around(place);
            method.is_some_and(|method| method.head().has_any(&["Scheduled", "XxlJob"]))
        })
}

fn is_task_code<'a>(span: Span<'a>, code: &Code<'a>) -> bool {
    let method = code.method_around(span);
    let mut functions = span.enclosing_functions();
    if span.file.is_before(span.start, &["::"]) {
        functions.push(Site::around(span.file, span.start));
    }

    let is_serial = |taker: &Option<Site<'a>>| match taker {
        Some(site) if site.name.ends_with("MessageListener") => {
            site.call.is_some_and(|call| call.list.has("ConsumeOrderlyStatus"))
        }
        Some(site) => runs_inline(*site, code),
        None => method
            .is_some_and(|one| one.head().has_any(&["CommandLineRunner", "ApplicationRunner"])),
    };
    !functions.iter().all(is_serial)
        || method.is_some_and(|method| is_concurrent_entry(method, code))
}

/// Whether a library may call a method on several threads.
fn is_concurrent_entry<'a>(method: MethodRef<'a>, code: &Code<'a>) -> bool {
    let name = method.item.name;
    let is_task = ["run", "call", "compute"].contains(&name) && method.item.parameters.is_empty();
    // The code that publishes an event is not followed.
    let is_event_handler = annotations(method)
        .any(|name| name.ends_with("Listener") && name != "RocketMQMessageListener")
        && !method.head().has("ApplicationReadyEvent")
        && !method.parameters().has("ApplicationReadyEvent");
    if is_event_handler
        || may_be_async(method, code)
        || method.head().has_any(&["concurrency", "ConsumeConcurrentlyStatus"])
    {
        return true;
    }
    let Some(class) = code.class_around(method.parameters()) else { return is_task };

    let listener = class.file.span(class.item.head.clone()).annotation("RocketMQMessageListener");
    if let Some(listener) = listener.filter(|_| ["onMessage", "consume"].contains(&name)) {
        return !listener.list.has("ORDERLY");
    }

    let is_unknown =
        |name: &&str| code.class(name, class.file).is_none() && !SERIAL_CALLBACKS.has(name);
    let is_callback = is_task
        || method.head().has_any(&["Override", "override"])
        || ["accept", "apply", "get"].contains(&name)
        || name.starts_with("on");
    is_callback && code.type_names(class.item.name, class.file).iter().any(is_unknown)
        || code.methods(class, name, false).into_iter().any(is_async)
}
