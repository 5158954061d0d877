//! Scenario editor: a transparent textarea over syntax-highlighted source, checked 150 ms after the
//! last keystroke. Errors never stop the run; the last valid source keeps running.

use super::completion::{self, Completer, use_completer};
use super::warnings::warning_list;
use crate::app::msg::{PlaybackMsg, RunMsg};
use std::rc::Rc;

use lockstep_sim::base::ids::Ms;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::diagnostics::{DiagnosticCallbacks, problem_card};
use super::drafts::{self, Change};
use super::editor_bar::{Edited, bar};
use super::expectations::{Checked, verdict_list};
use super::goal::{lucky_card, reached_card};
use super::source_check::{SourceCheck, use_source_check};
use super::syntax_highlight::{code_line, hues, wrong};
use crate::app::msg::Msg;
use crate::i18n::Locale;
use crate::i18n::panel::EditorText;
use crate::lesson::scenario::Scenario;
use crate::run::data::RunHandle;
use crate::web::widgets::icon::{Icon, sized};
use crate::web::widgets::prose::prose;

/// Edited source that has not been run yet.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Draft {
    /// The edited source.
    pub text: Rc<str>,
}

/// Properties of [`Editor`]. They hold only the parts of a frame that the editor uses, so that
/// playback does not re-render it.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    /// The running scenario.
    pub scenario: Rc<Scenario>,
    /// Source of the running scenario, including manual actions.
    pub running: Rc<str>,
    /// Source from a link that could not run because it has errors.
    pub offered: Option<Rc<str>>,
    /// The most recently opened hint.
    pub hint: Option<AttrValue>,
    /// Whether there is a previous version to restore.
    pub before: bool,
    /// UI language.
    pub locale: Locale,
    /// The run, used for the colours of message groups.
    pub core: RunHandle,
    /// Callback for application messages.
    pub on: Callback<Msg>,
    /// The edited source; `None` while it equals the running source.
    pub draft: UseStateHandle<Option<Draft>>,
}

/// The scenario editor.
#[component]
pub(crate) fn Editor(props: &Props) -> Html {
    let Props { scenario, running, offered, hint, before, locale, core, on, draft } = props;
    let locale = *locale;
    let texts = EditorText(locale);
    let text = (**draft).as_ref().map_or_else(|| running.clone(), |d| d.text.clone());
    let picker = use_node_ref();
    let SourceCheck { checked, doubt, status, check_now } =
        use_source_check(&text, scenario, locale);
    let index = use_state_eq(|| 0_usize);
    let chosen = use_state(|| None);
    let field = use_node_ref();
    let completer = use_completer(&field);
    {
        let index = index.clone();
        use_effect_with(checked.as_ref().map(|c| c.text.clone()), move |_| index.set(0));
    }
    let is_replaced = use_state_eq(|| false);
    let change = {
        let (draft, running, chosen) = (draft.clone(), running.clone(), chosen.clone());
        let of = offered.clone().unwrap_or_else(|| running.clone());
        let is_replaced = is_replaced.setter();
        Callback::from(move |(change, text): (Change, String)| {
            let text: Rc<str> = text.into();
            let old = draft.as_ref().map(|draft| &*draft.text);
            chosen.set(None);
            is_replaced.set(change != Change::Edit && old.is_some_and(|old| *old != *text));
            drafts::keep(&of, Some(&*text).filter(|text| **text != *of));
            drafts::record(change, old, Some(&*text).filter(|text| **text != *running));
            draft.set((text != running).then_some(Draft { text }));
        })
    };
    let set = change.reform(|text| (Change::Edit, text));
    // A check result is valid only for the source it was computed from.
    let known = checked.clone().filter(|c| c.text == text);
    let shown = checked;
    let problems = shown.as_ref().map(|c| c.problems.clone()).unwrap_or_default();
    // Source that has not been checked yet may be submitted; it is checked then.
    let readable = known.as_ref().is_none_or(|c| c.problems.is_empty());
    let run = {
        let (on, text, field) = (on.clone(), text.clone(), field.clone());
        let of = offered.clone().unwrap_or_else(|| running.clone());
        let is_replaced = is_replaced.setter();
        Callback::from(move |()| {
            // The textarea may be newer than the last render.
            let written = field.cast::<HtmlTextAreaElement>().map(|field| field.value());
            let text = written.map_or_else(|| text.clone(), Rc::from);
            if lockstep_scenario::load(&text).is_ok() {
                drafts::keep(&of, None);
                is_replaced.set(false);
                on.emit(Msg::Run(RunMsg::RunText(text)));
            } else {
                check_now.emit(text);
            }
        })
    };
    let goto = goto(&field, &text);
    {
        let named = hint.as_ref().and_then(|hint| hinted_line_offset(&text, hint));
        let start = named.or_else(|| first_command(&text)).unwrap_or(0);
        let (field, text) = (field.clone(), text.clone());
        use_effect_with((), move |()| {
            if let Some(field) = field.cast::<HtmlTextAreaElement>() {
                // Skip the lesson's prose. Setting the caret of a text area cannot fail.
                let caret = text[..start].encode_utf16().count() as u32;
                let _ = field.set_selection_range(caret, caret);
                scroll_line_to_top(&field, &text, start);
            }
        });
    }
    let onplace = {
        let (goto, problems) = (goto.clone(), problems.clone());
        Callback::from(move |index: usize| {
            if let Some(problem) = problems.get(index) {
                goto.emit((problem.span.start, problem.span.end));
            }
        })
    };
    let onnext = {
        let (index, onplace, count) = (index.clone(), onplace.clone(), problems.len());
        Callback::from(move |()| {
            let next = (*index + 1) % count.max(1);
            index.set(next);
            onplace.emit(next);
        })
    };
    let onfix = {
        let (problems, set, text) = (problems.clone(), set.clone(), text.clone());
        Callback::from(move |index: usize| {
            if let Some(fixed) = problems
                .get(index)
                .and_then(|p| p.fix.as_ref())
                .and_then(|fix| apply_fix(&text, fix))
            {
                set.emit(fixed);
            }
        })
    };
    let onwarningfix = {
        let (set, text, is_current) = (set.clone(), text.clone(), known.is_some());
        Callback::from(move |fix| {
            if let Some(fixed) = apply_fix(&text, &fix).filter(|_| is_current) {
                set.emit(fixed);
            }
        })
    };
    let online = {
        let (goto, text) = (goto.clone(), text.clone());
        Callback::from(move |line: u32| {
            let start = line_start(&text, line);
            goto.emit((start, start));
        })
    };
    let onseek = draft.is_none().then(|| {
        let on = on.clone();
        Callback::from(move |at_ms: Ms| on.emit(Msg::Playback(PlaybackMsg::SeekTime(at_ms))))
    });
    let line =
        problems.get(*index).and_then(|p| text.lines().nth(p.span.line.saturating_sub(1) as usize));
    let callbacks = DiagnosticCallbacks { place: onplace, fix: onfix, next: onnext.clone() };
    let edited = Edited {
        id: scenario.lesson_id().unwrap_or_default(),
        text: &text,
        running,
        problems: problems.len(),
        readable,
        changed: draft.is_some(),
        before: *before,
        is_replaced: *is_replaced,
        chosen: &chosen,
    };
    // For an unedited lesson, a reached goal is reported only in its notes.
    let own = scenario.changed.is_some() || draft.is_some() || *running != scenario.text;
    let reached = own && known.as_ref().is_some_and(|checked| checked.reached);
    let goal_card = reached.then(|| match &doubt {
        Some(doubt) => lucky_card(doubt, locale),
        None => reached_card(scenario, draft.is_none(), locale, on),
    });
    let judged = shown.as_ref().filter(|c| c.problems.is_empty());
    html! {<>
        <div key="bar" class="editor-bar">{ bar(&edited, texts, &picker, &change, &run, on) }</div>
        <div key="hint" class="editor-hint small" hidden={hint.is_none()} data-testid="editor-hint">{ hint.as_ref().map(|hint| prose(hint)) }</div>
        <div key="field" class="editor-scroll">{ field_sheet(core, texts, &text, shown.as_ref(), (&field, &completer), &set, &run, &onnext) }</div>
        <div key="problem">{ problem_card(&problems, *index, line.unwrap_or_default(), shown.as_ref().and_then(|c| c.foreign), locale, &callbacks) }</div>
        <div key="verdicts" class="verdict-holder">
            <div role="status">{ goal_card }</div>
            { status }
            { warning_list(judged.map_or(&[], |c| &c.warnings), locale, &online, &onwarningfix) }
            { verdict_list(judged, locale, &online, onseek.as_ref()) }
        </div>
    </>}
}

/// Applies a fix to the source. Returns `None` if the fix's span is no longer valid.
fn apply_fix(text: &str, fix: &lockstep_scenario::Fix) -> Option<String> {
    let before = text.get(..fix.span.start)?;
    let after = text.get(fix.span.end..)?;
    Some(format!("{before}{}{after}", fix.replacement))
}

/// Returns the byte offset of the first line that a hint quotes, fully or partly, in backticks.
fn hinted_line_offset(text: &str, hint: &str) -> Option<usize> {
    let words = |line: &str| line.split_whitespace().collect::<Vec<_>>().join(" ");
    let codes: Vec<String> = hint.split('`').skip(1).step_by(2).map(words).collect();
    let line_of = |code: &String| {
        let holds = |line: &str| words(line).contains(code.as_str());
        text.lines().position(|line| !code.is_empty() && holds(line))
    };
    let named = codes.iter().find_map(line_of)?;
    Some(line_start(text, named as u32 + 1))
}

/// Returns the byte offset of the first `at` statement, if any.
fn first_command(text: &str) -> Option<usize> {
    let line = text.lines().position(|line| line.split_whitespace().next() == Some("at"))?;
    Some(line_start(text, line as u32 + 1))
}

/// Returns the byte offset of a 1-based line.
fn line_start(text: &str, line: u32) -> usize {
    let lines = text.split_inclusive('\n').take(line.saturating_sub(1) as usize);
    lines.map(str::len).sum()
}

/// Returns a callback that selects a byte range of the source and scrolls it into view.
fn goto(field: &NodeRef, text: &Rc<str>) -> Callback<(usize, usize)> {
    let (field, text) = (field.clone(), text.clone());
    Callback::from(move |(start, end): (usize, usize)| {
        // The browser counts UTF-16 units.
        let units = |byte: usize| text.get(..byte).map_or(0, |t| t.encode_utf16().count() as u32);
        if let Some(field) = field.cast::<HtmlTextAreaElement>() {
            // These calls fail only if the element has been removed.
            let _ = field.focus();
            let _ = field.set_selection_range(units(start), units(end));
            scroll_line_to_centre(&field, &text, start);
        }
    })
}

/// Centres the line containing `byte` and scrolls to its start. Selecting text does not scroll,
/// because the scroll container is the textarea's ancestor.
fn scroll_line_to_centre(field: &HtmlTextAreaElement, text: &str, byte: usize) {
    let Ok(Some(sheet)) = field.closest(".editor-scroll") else { return };
    let breaks = |t: &str| t.matches('\n').count() as i32;
    let row = field.client_height() / (breaks(text) + 1);
    let line = text.get(..byte).map_or(0, breaks);
    sheet.set_scroll_top(row * line - sheet.client_height() / 2);
    sheet.set_scroll_left(0);
}

/// Scrolls the line containing `byte` near the top edge, where it stays visible when the check
/// results appear and shrink the editor.
fn scroll_line_to_top(field: &HtmlTextAreaElement, text: &str, byte: usize) {
    let Ok(Some(sheet)) = field.closest(".editor-scroll") else { return };
    let breaks = |t: &str| t.matches('\n').count() as i32;
    let row = field.client_height() / (breaks(text) + 1);
    let line = text.get(..byte).map_or(0, breaks);
    sheet.set_scroll_top(row * (line - LINES_ABOVE).max(0));
}

/// Lines of context above the line scrolled to.
const LINES_ABOVE: i32 = 3;

/// Renders the gutter with error and expectation marks, the highlighted source and the textarea.
#[allow(clippy::too_many_arguments, reason = "the editor's parts; a struct would be made once")]
fn field_sheet(
    core: &RunHandle,
    texts: EditorText,
    text: &Rc<str>,
    checked: Option<&Checked>,
    (field, completer): (&NodeRef, &Completer),
    set: &Callback<String>,
    run: &Callback<()>,
    onnext: &Callback<()>,
) -> Html {
    let oninput = {
        let (set, completer) = (set.clone(), completer.clone());
        Callback::from(move |event: InputEvent| {
            let value = event.target_unchecked_into::<HtmlTextAreaElement>().value();
            // Pasted text may have line breaks that the textarea and the gutter do not count.
            set.emit(lockstep_scenario::spelling::unify_line_breaks(&value).into_owned());
            completer.on_input(&event);
        })
    };
    let onkeydown = {
        let (run, onnext, completer) = (run.clone(), onnext.clone(), completer.clone());
        Callback::from(move |event: KeyboardEvent| match event.key().as_str() {
            _ if completer.on_key(&event) => {}
            "Enter" if event.ctrl_key() || event.meta_key() => {
                event.prevent_default();
                run.emit(());
            }
            "F8" => {
                event.prevent_default();
                onnext.emit(());
            }
            _ => {}
        })
    };
    let close = {
        let completer = completer.clone();
        Callback::from(move |()| completer.close())
    };
    let core = core.read();
    let names = &core.session.world().shared.names;
    let spans: Vec<_> = checked.iter().flat_map(|c| c.problems.iter().map(|p| p.span)).collect();
    let verdicts = checked.and_then(|c| c.verdicts.clone()).unwrap_or_default();
    let count = text.split('\n').count();
    html! {
            <div class="editor-sheet">
                <ol class="editor-gutter" aria-hidden="true">
                    { for (1..=count as u32).map(|line| {
                        let is_wrong = spans.iter().any(|span| span.line == line);
                        let verdict = verdicts.iter().find(|v| v.line == line);
                        let has_warning = checked.is_some_and(|c| c.warnings.iter().any(|w| w.span.line == line));
                        let mark = match (is_wrong || has_warning, verdict.and_then(|v| v.holds)) {
                            (true, _) => Some(Icon::Warn),
                            (_, Some(true)) => Some(Icon::Check),
                            (_, Some(false)) if verdict.is_some_and(|v| v.was) => Some(Icon::Clock),
                            (_, Some(false)) => Some(Icon::Cross),
                            _ => None,
                        };
                        html! {
                            <li key={line} class={is_wrong.then_some("is-wrong")}><span>{ line }</span>{ mark.map(|m| sized(m, 12)) }</li>
                        }
                    }) }
                </ol>
                <div class="editor-text">
                    <pre aria-hidden="true">
                        { for text.split('\n').enumerate().map(|(index, line)| {
                            let number = index as u32 + 1;
                            code_line(number, line.trim_end_matches('\r'), &hues(names, line), &wrong(spans.iter(), number))
                        }) }
                    </pre>
                    <textarea ref={field.clone()} value={text.to_string()} {oninput} {onkeydown} aria-label={texts.text()} wrap="off" rows="1"
                        spellcheck="false" autocapitalize="off" autocomplete="off" data-testid="editor"
                        onblur={close.reform(drop)} onclick={close.reform(drop)} aria-autocomplete="list" aria-controls={completer.active().map(|_| completion::LIST)} aria-activedescendant={completer.active()} />
                    { completer.render(texts.0) }
                </div>
            </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hint_resolves_to_first_quoted_line() {
        let text = "topic    orders\nat 2s    A1 fails once\n";
        assert_eq!(
            hinted_line_offset(text, "Below `at 2s A1 fails once`, add `at 2s B1 fails`."),
            Some(16)
        );
        assert_eq!(hinted_line_offset(text, "Add `at 9s p1 sends A9` above `at 2s`."), Some(16));
        assert_eq!(hinted_line_offset(text, "There is a status that commits."), None);
        assert_eq!(hinted_line_offset(text, "An empty `` piece is no line."), None);
    }

    #[test]
    fn first_command_finds_first_at_statement() {
        assert_eq!(first_command("title   at last\n\ntopic t\nat 3s p1 sends A1\n"), Some(25));
        assert_eq!(first_command("topic t\n"), None);
    }
}
