//! "Fix it": its button, the cards of the remedies, and the account of the one that is being tried.

use std::rc::Rc;

use crate::i18n::focus_view::FocusText;
use crate::i18n::summary::SummaryText;
use crate::i18n::tools::ToolsText;
use yew::prelude::*;

use super::super::prose::with_code;
use crate::i18n::left;
use crate::state::frame::Frame;
use crate::state::job::{Job, Task};
use crate::state::playground::context::{Playground, Request};
use crate::state::playground::fix::{Fix, FixText, Rating};
use crate::state::playground::Control;
use crate::ui::copy::CopyButton;
use crate::ui::focus;
use crate::ui::icon::{icon, Icon};
use crate::ui::job::{use_job, JobHandle};
use crate::ui::keys::on_escape;

const BUTTON: &str = "[data-testid=fix-it]";

/// The state of the remedies' panel.
pub(super) struct Fixes {
    job: JobHandle,
    /// The source for which the panel was opened. Any change of the run closes it.
    opened: UseStateHandle<Option<Rc<str>>>,
    /// The card that a small window shows.
    shown: UseStateHandle<usize>,
    pub is_open: bool,
}

#[hook]
pub(super) fn use_fixes(frame: &Rc<Frame>) -> Fixes {
    let job = use_job();
    let opened = use_state_eq(|| None);

    let close = opened.setter();
    use_effect_with((Rc::clone(frame.text()), frame.locale), move |_| close.set(None));

    Fixes { job, is_open: opened.as_ref() == Some(frame.text()), opened, shown: use_state_eq(|| 0) }
}

impl Fixes {
    pub(super) fn button(&self, frame: &Rc<Frame>, playground: &Playground) -> Html {
        let report = &playground.report;
        let text = FixText(frame.locale);
        // While a fix is tried, the others are those of the run without it.
        let earlier = self.job.state.job.clone().filter(|_| report.fix.is_some());
        let concern = report.board.concern;
        let is_offered = self.is_open || earlier.is_some() || concern.is_some();
        let name = if earlier.is_some() { text.other_fixes() } else { text.fix_it() };

        let frame = Rc::clone(frame);
        let handle = self.job.clone();
        let opened = self.opened.clone();
        let shown = self.shown.setter();
        let open = Callback::from(move |_: MouseEvent| {
            let locale = frame.locale;
            let job = match (&earlier, concern) {
                (Some(job), _) => Job { locale, ..Job::clone(job) },
                (None, Some(concern)) => Job {
                    source: frame.text().to_string(),
                    locale,
                    task: Task::Fixes { concern, now_ms: frame.now_ms },
                },
                (None, None) => return,
            };
            if !handle.is_done() || handle.state.job.as_deref() != Some(&job) {
                handle.start(job);
                shown.set(0);
            }
            opened.set(Some(Rc::clone(frame.text())));
        });
        let onclick = if self.is_open { self.close().reform(drop) } else { open };

        html! { <button class="button" hidden={!is_offered} aria-expanded={self.is_open.to_string()} {onclick} data-testid="fix-it">{ name }{ icon(Icon::Chevron) }</button> }
    }

    fn close(&self) -> Callback<()> {
        let opened = self.opened.setter();
        Callback::from(move |()| {
            focus::first_seen(&[BUTTON]);
            opened.set(None);
        })
    }

    /// Renders the remedies, or else the code of the one that is being tried.
    pub(super) fn panel(&self, frame: &Frame, playground: &Playground) -> Html {
        if !self.is_open {
            return playground
                .report
                .fix
                .as_ref()
                .map(|fix| instructions(frame, fix))
                .unwrap_or_default();
        }

        let text = FixText(frame.locale);
        let fixes = &self.job.state.fixes;
        let count = fixes.len();
        let shown = self.shown.clone();
        let next = move |_: MouseEvent| shown.set((*shown + 1) % count.max(1));
        let cards = fixes
            .iter()
            .enumerate()
            .map(|(index, fix)| card(frame, playground, fix, index == *self.shown));

        html! {
            <section class="fixes" aria-label={text.remedies()} onkeydown={on_escape(self.close())}>
                <header>
                    <h2>{ text.remedies() }</h2>
                    <p hidden={fixes.iter().all(|fix| fix.rating == Rating::Advice)}>{ text.method() }</p>
                    <button class="fixes-next" hidden={count < 2} onclick={next}>{ format!("{}/{count} · {}", *self.shown + 1, text.next()) }{ icon(Icon::Right) }</button>
                    <button onclick={self.close().reform(drop)}>{ icon(Icon::Cross) }{ FocusText(frame.locale).close() }</button>
                </header>
                <div hidden={count > 0}>{ self.job.status(ToolsText(frame.locale), text.searching()) }</div>
                <div class="fix-cards" aria-live="polite">{ for cards }</div>
            </section>
        }
    }
}

fn card(frame: &Frame, playground: &Playground, fix: &Rc<Fix>, is_shown: bool) -> Html {
    let text = FixText(frame.locale);
    let class = classes!(
        "fix",
        is_shown.then_some("is-shown"),
        (fix.rating == Rating::Recommended).then_some("is-recommended")
    );
    let figures = fix.figures.iter().map(|figure| html! {
        <div><dt>{ &figure.name }</dt><dd class={classes!(figure.is_improved().then_some("is-improved"))}>{ figure.change(text) }</dd></div>
    });

    let control = Control::Fix(Rc::clone(fix));
    let onclick = playground.send.reform(move |_: MouseEvent| {
        focus::first_seen(&[BUTTON]);
        Request::Use(control.clone())
    });

    html! {
        <article {class}>
            <header><h3>{ &fix.title }</h3><span>{ text.rating(fix.rating) }</span></header>
            <p class="fix-setting">{ with_code(frame, &fix.setting, false) }</p>
            if fix.rating != Rating::Advice {
                <div class="fix-effect">
                    <dl>
                        { for figures }
                        if fix.until_ms > frame.until_ms { <div><dt>{ text.longer_run() }</dt><dd>{ left(fix.until_ms) }</dd></div> }
                    </dl>
                    <button class={classes!("button", (fix.rating == Rating::Recommended).then_some("primary"))} {onclick}>{ text.try_it() }</button>
                </div>
            }
            <p class="fix-cost" hidden={fix.cost.is_empty()}>{ cost(frame, fix) }</p>
        </article>
    }
}

fn cost(frame: &Frame, fix: &Fix) -> Html {
    html! { <><b>{ FixText(frame.locale).cost() }</b>{ " " }{ with_code(frame, &fix.cost, false) }</> }
}

fn instructions(frame: &Frame, fix: &Fix) -> Html {
    let text = SummaryText(frame.locale);
    html! {
        <div class="fix-code" data-testid="fix-code">
            <p>{ with_code(frame, &fix.instructions, false) }{ " " }{ cost(frame, fix) }</p>
            if !fix.code.is_empty() {
                <div>
                    <pre tabindex="0">{ &fix.code }</pre>
                    <CopyButton text={fix.code.clone()} name={text.code()} label={text.copy()} done={text.copied()} hint={text.copy_hint()} />
                </div>
            }
        </div>
    }
}

/// Returns the lead, the sentence and the note for a fix that is being tried.
pub(super) fn account(fix: &Fix, text: FixText) -> [String; 3] {
    [text.replayed(&fix.title), text.improvements(fix), text.shortcomings(fix)]
}
