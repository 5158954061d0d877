//! Released API of `lockstep` that exists only on wasm32.
//!
//! Frozen: generated from release 0.1.0. If this file does not compile, restore the item in the
//! library; do not edit the check.

use super::types::*;

module!(lockstep::app::beside);
implements!(Compared: Clone, Debug, PartialEq);
sig!(Compared::read: fn(&Compared) -> std::cell::Ref<'_, Comparison>);
some_fields!(Beside { against: Against, selection: Option<Subject>, hover: Option<Subject>, told: Option<Rc<Told>>, lit: Rc<[Subject]>, group: usize, topic: Option<TopicId>, size: (u32, u32), focus: CompareSide, shown: CompareSide, is_newer: bool });
sig!(Beside::open: fn(&mut _, Against, &str) -> Result<Beside, Notice>);
sig!(Beside::vary: fn(&mut _, Variant) -> Result<Beside, Notice>);
sig!(Beside::tried: fn(&mut _, Against) -> Option<Beside>);
sig!(Beside::newer: fn(Beside) -> Beside);
sig!(Beside::look_ahead: fn(&mut Beside, &_) -> bool);
sig!(Beside::looks: fn(&Beside) -> bool);
sig!(Beside::linked: fn(&Beside, &_) -> Option<Against>);
sig!(Beside::select: fn(&mut Beside, CompareSide, Option<Subject>) -> Option<Subject>);
sig!(Beside::found: fn(&mut Beside, [u32; 2]) -> Rc<Differences>);
sig!(Beside::queues: fn(&mut Beside) -> [Rc<BTreeSet<MessageQueue>>; 2]);
sig!(Beside::pair: fn(&mut Beside, Rc<Differences>, Rc<Frame>) -> Pair);
all_fields!(Pair { against: Against, second: Rc<Frame>, compared: Compared, done: bool, first: Option<Divergence>, found: Rc<Differences>, queues: [Rc<BTreeSet<MessageQueue>>; 2], focus: CompareSide, shown: CompareSide, is_newer: bool });
implements!(Pair: Clone, Debug);
module!(lockstep::app::core);
some_fields!(Core { session: Session, timeline: TimelineTimeline, history: History, generation: u32, now_ms: std::cell::Cell<Ms> });
sig!(Core::ledger: fn(&Core) -> std::cell::Ref<'_, Ledger>);
sig!(Core::world_at: fn(&Core, Ms) -> World);
implements!(CoreHandle: Clone, Debug, PartialEq);
sig!(CoreHandle::read: fn(&CoreHandle) -> std::cell::Ref<'_, Core>);
module!(lockstep::app::frame);
all_fields!(Frame { revision: u64, now_ms: Ms, event: u32, playing: bool, speed: f64, step: StepSize, stop: StopAt, tab: Tab, panel_open: bool, panel_full: bool, selection: Option<Subject>, chosen: Option<Subject>, told: Option<Rc<Told>>, hover: Option<Subject>, lit: Rc<[Subject]>, scenario: Rc<AppScenarioScenario>, until_ms: Ms, side: Option<CompareSide>, found: Option<Rc<Differences>>, parting: Rc<BTreeSet<MessageQueue>>, pair: Option<Rc<Pair>>, beat: Option<usize>, turned: bool, given: Rc<Given>, asked: Option<usize>, open_ms: Option<Ms>, stage: Rc<StageView>, size: (u32, u32), core: CoreHandle, bookmarks: Rc<[Ms]>, violations: Rc<[Violation]>, generation: u32, previous_text: Option<Rc<str>>, picker_open: bool, compare_open: bool, presenting: bool, help_open: bool, shared: bool, notice: Option<Notice>, hands: Option<Hands>, done: Option<Rc<Done>>, written: Option<Rc<str>>, by_hand_ms: Option<Ms>, zoom: Option<(u32, (Ms, Ms))>, offered: Option<Rc<str>>, locale: Locale, theme: Theme, dark: bool });
implements!(Frame: Clone, Debug, PartialEq);
sig!(Frame::is_past_of: fn(&Frame, &Frame) -> bool);
sig!(Frame::is_at_question: fn(&Frame) -> bool);
sig!(Frame::has_drawer: fn(&Frame) -> bool);
sig!(Frame::violation_now: fn(&Frame) -> Option<Violation>);
sig!(Frame::differs: fn(&Frame, MsgId) -> bool);
sig!(Frame::focused: fn(&Rc<Frame>) -> Rc<Frame>);
sig!(Frame::text: fn(&Frame) -> &Rc<str>);
sig!(Frame::changed: fn(&Frame) -> Option<Changed>);
sig!(Frame::told_before: fn(&Frame, Ms) -> bool);
sig!(Frame::broken_pair: fn(&Frame) -> [Option<MsgId>; 2]);
module!(lockstep::app::hands);
all_fields!(Hands { what: HandsChoice, at: Option<(i32, i32)>, side: CompareSide });
implements!(Hands: Copy, Debug, PartialEq, Send, Sync);
sig!(Hands::of: fn(HandsChoice) -> Hands);
variants!(HandsChoice { To(On), Faults(Option<Subject>), Send(Option<Subject>), All });
implements!(HandsChoice: Copy, Debug, Eq, Send, Sync);
all_fields!(Done { side: CompareSide, at_ms: Ms, command: Option<Command>, refusal: Option<Refusal> });
implements!(Done: Clone, Debug, PartialEq);
all_fields!(Written { text: Rc<str>, until_ms: Ms, from_ms: Ms });
sig!(Written::of: fn(&str, &Session) -> Option<Written>);
module!(lockstep::app::link);
all_fields!(LinkLink { what: What, at: Option<Start>, with: Option<With> });
implements!(LinkLink: Clone, Debug, PartialEq);
sig!(LinkLink::of_page: fn() -> Option<LinkLink>);
sig!(LinkLink::written: fn() -> String);
sig!(LinkLink::is_nothing: fn(&LinkLink) -> bool);
sig!(LinkLink::is_beside: fn(&LinkLink, &LinkLink) -> bool);
sig!(LinkLink::show: fn(&str));
sig!(LinkLink::keep: fn(&LinkLink, LinkEntry));
sig!(LinkLink::again: fn());
sig!(LinkLink::of: fn(&AppScenarioScenario, Option<&str>, Option<Ms>, Option<Against>) -> LinkLink);
sig!(LinkLink::address: fn(&LinkLink) -> Option<String>);
variants!(What { Lesson(Rc<str>), Text(Rc<str>), Damaged, Elsewhere, Nothing });
implements!(What: Clone, Debug, Eq);
variants!(LinkEntry { New, Same });
implements!(LinkEntry: Copy, Debug, Eq, Send, Sync);
module!(lockstep::app::msg);
variants!(Msg {
    Play,
    Pause,
    Toggle,
    StepForward(StepSize),
    StepBack(StepSize),
    NextDue,
    SeekTime(Ms),
    Scrub(Ms),
    SeekEvent(u32),
    SeekBeat(usize),
    Bookmark,
    SeekBookmark(bool),
    Answer(usize, usize),
    AskAgain(usize),
    SeeWhy(usize),
    MoreHints(usize),
    SetSpeed(f64),
    SetStep(StepSize),
    SetStop(StopAt),
    Select(Option<Subject>),
    Tell(Breach),
    Hover(Option<Subject>),
    Light(Rc<[Subject]>),
    OpenScenario(Rc<str>),
    RunText(Rc<str>),
    New,
    Opened { id: Rc<str>, text: Rc<str>, at: Option<Start>, with: Option<With> },
    Changed { lesson: Option<(Rc<str>, Rc<str>)>, text: Rc<str>, at: Option<Start>, with: Option<With> },
    Follow,
    Stood,
    Leave,
    Share,
    Notice(Notice),
    Dismiss,
    RestorePrevious,
    Do(Rc<[Command]>),
    TakeBack,
    Hands(Option<Hands>),
    Forget,
    ToggleLegend,
    Zoom(Subject),
    Unzoom,
    Compare(Against),
    Beside(Against, Rc<str>),
    ToggleCompare,
    EndCompare,
    ShowRun(CompareSide),
    InSecond(Box<Msg>),
    SetLocale(Locale),
    SetTheme(Theme),
    OpenTab(Tab),
    SetPanel(bool),
    NextStop,
    TogglePicker,
    Present(bool),
    ToggleHelp,
    ChooseGroup(usize),
    ChooseTopic(TopicId),
    Resized(u32, u32),
    Tick(f64)
});
implements!(Msg: Clone, Debug, PartialEq);
variants!(Against { Lesson(Rc<str>), Variant(Variant), Text(Rc<str>), Before, Tried(Box<Change>) });
implements!(Against: Clone, Debug, PartialEq);
variants!(With { Run(Against), Damaged });
implements!(With: Clone, Debug, PartialEq);
variants!(Start { Instant(Ms), Stood(Ms), Beat(usize) });
implements!(Start: Copy, Debug, Eq, Send, Sync);
variants!(Notice { DamagedLink, TextElsewhere, NoLesson(Rc<str>), LinkWithMistakes, DamagedComparison, NoComparison, NothingToCompare, FileTooLarge(u32), CutShort(u32) });
implements!(Notice: Clone, Debug, Eq);
variants!(StepSize { Event, Decision, Beat });
implements!(StepSize: Copy, Debug, Default, Eq, Hash, Send, Sync);
variants!(StopAt { FirstViolation, Never, Beat, Selected, Bookmark });
implements!(StopAt: Copy, Debug, Default, Eq, Hash, Send, Sync);
variants!(Tab { Lesson, Why, Inspect, Log, Charts, Order, Routing, Scenario });
implements!(Tab: Copy, Debug, Default, Eq, Hash, Send, Sync);
sig!(Tab::word: fn(Tab) -> &'static str);
sig!(Tab::of_word: fn(&str) -> Option<Tab>);
variants!(Theme { System, Light, Dark });
implements!(Theme: Copy, Debug, Default, Eq, Hash, Send, Sync);
sig!(Theme::name: fn(Theme) -> &'static str);
sig!(Theme::of_name: fn(&str) -> Theme);
module!(lockstep::app::paint);
all_fields!(Instant { now_ms: f64, real_ms: f64, playing: bool, speed: f64, revision: u64 });
implements!(Instant: Copy, Debug, PartialEq, Send, Sync);
same!(Paint, Box<dyn FnMut(&Instant) -> bool>);
implements!(Painter: Clone, Default, PartialEq);
call!(fn Painter::add => (a: &Painter, b: impl FnMut(&Instant) -> bool + 'static) -> PaintHandle);
sig!(Painter::renew: fn(&Painter));
sig!(Painter::wake: fn(&Painter));
call!(fn ['hook] lockstep::app::paint::use_painter => () -> impl 'hook + yew::Hook<Output = Painter>);
variants!(['a] PaintTimed<'a> { Left { until_ms: Ms, seconds: bool, past: Option<&'a str> }, Since { from_ms: Ms }, Drains { from_ms: Ms, until_ms: Ms }, Fills { from_ms: Ms, until_ms: Ms }, Clock });
implements!(['a] PaintTimed<'a>: Copy, Debug, Eq, Send, Sync);
constant!(PaintTimed::ATTRIBUTE: &'static str);
sig!(['i] <PaintTimed<'i>>::value: fn(PaintTimed<'i>) -> String);
call!(fn lockstep::app::paint::elements => (a: &web_sys::Document, b: &str) -> impl Iterator<Item = web_sys::Element>);
module!(lockstep::app::progress);
variants!(ProgressMark { Begun, Done });
implements!(ProgressMark: Copy, Debug, Ord, Send, Sync);
implements!(Progress: Clone, Debug, Default, Eq, Send, Sync);
sig!(Progress::load: fn() -> Progress);
sig!(Progress::is_new: fn(&Progress) -> bool);
sig!(Progress::of: fn(&Progress, &str) -> Option<ProgressMark>);
sig!(Progress::remember: fn(&str, ProgressMark));
module!(lockstep::app::settings);
all_fields!(Settings { theme: Theme, locale: Locale, legend: bool });
implements!(Settings: Copy, Debug, Eq, Send, Sync);
sig!(Settings::load: fn() -> Settings);
sig!(Settings::apply: fn(Settings, bool) -> bool);
sig!(lockstep::app::settings::present: fn(bool));
sig!(lockstep::app::settings::is_narrow: fn() -> bool);
sig!(lockstep::app::settings::prefers: fn(&str) -> bool);
sig!(lockstep::app::settings::read: fn(&str) -> Option<String>);
sig!(lockstep::app::settings::write: fn(&str, &str));
module!(lockstep::app::told);
all_fields!(Told { story: Story, world: World });
implements!(Told: Debug);
sig!(Told::event: fn(&Told) -> u32);
sig!(lockstep::app::copy: fn(&str) -> bool);
sig!(lockstep::app::mount: fn());
implements!(App: yew::Component<Message = Msg, Properties = ()>);
call!(fn lockstep::app::in_frame => (a: impl FnOnce() + 'static));
implements!(Frames: Clone);
call!(fn Frames::new => (a: impl FnMut(f64) + 'static) -> Frames);
sig!(Frames::request: fn(&Frames));
module!(lockstep::measure);
variants!(Asked { Core, Floor(u32) });
implements!(Asked: Copy, Debug, Eq, Send, Sync);
sig!(lockstep::measure::asked: fn() -> Option<Asked>);
sig!(lockstep::measure::run: fn(Asked));
module!(lockstep::ui::concern);
call!(fn ['hook, 'arg0: 'hook, 'arg1: 'hook] lockstep::ui::concern::use_concern => (a: &'arg0 Rc<Frame>, b: impl FnOnce(MessageQueue) + 'static) -> impl 'hook + yew::Hook<Output = ()>);
sig!(lockstep::ui::concern::bring: fn(&web_sys::Element, (f64, f64), f64));
module!(lockstep::ui::draw);
implements!(Draw: Default);
sig!(Draw::new: fn() -> Draw);
call!(fn Draw::rect => (a: &mut Draw, b: &'static str, c: impl Into<std::borrow::Cow<'static, str>>, d: Rect, e: f64));
sig!(Draw::styled_rect: fn(&mut Draw, &'static str, &'static str, Rect, f64, Option<&'static str>));
call!(fn Draw::path => (a: &mut Draw, b: &'static str, c: impl Into<std::borrow::Cow<'static, str>>, d: impl Into<std::borrow::Cow<'static, str>>));
call!(fn Draw::circle => (a: &mut Draw, b: &'static str, c: impl Into<std::borrow::Cow<'static, str>>, d: (f64, f64), e: f64));
sig!(Draw::ring: fn(&mut Draw, &'static str, &'static str, (f64, f64), f64, (Ms, Ms)));
sig!(Draw::stroke: fn(&mut Draw, &'static str, &'static str, String, f64));
sig!(Draw::band: fn(&mut Draw, &'static str, &'static str, String, f64, (Option<(Ms, Ms)>, bool)));
call!(fn Draw::text => (a: &mut Draw, b: &'static str, c: impl Into<std::borrow::Cow<'static, str>>, d: (f64, f64), e: impl Into<std::borrow::Cow<'static, str>>));
sig!(Draw::text_with_note: fn(&mut Draw, &'static str, &'static str, (f64, f64), &str, (&'static str, String)));
call!(fn Draw::timed => (a: &mut Draw, b: &'static str, c: impl Into<std::borrow::Cow<'static, str>>, d: (f64, f64), e: DrawTimed));
sig!(Draw::label: fn(&mut Draw, &'static str, &'static str, (f64, f64), &str, Option<f64>, Option<f64>));
call!(fn Draw::group => (a: &mut Draw, b: impl Into<yew::virtual_dom::Key>, c: impl Into<std::borrow::Cow<'static, str>>, d: (f64, f64), e: Draw));
call!(fn Draw::thing => (a: &mut Draw, b: impl Into<yew::virtual_dom::Key>, c: impl Into<std::borrow::Cow<'static, str>>, d: (f64, f64), e: Option<Subject>, f: Draw));
call!(fn Draw::part => (a: &mut Draw, b: impl Into<yew::virtual_dom::Key>, c: impl Into<std::borrow::Cow<'static, str>>, d: (f64, f64), e: Subject, f: Draw));
call!(fn Draw::moment => (a: &mut Draw, b: impl Into<yew::virtual_dom::Key>, c: impl Into<std::borrow::Cow<'static, str>>, d: (f64, f64), e: (Subject, u32), f: Draw));
call!(fn Draw::machine => (a: &mut Draw, b: impl Into<yew::virtual_dom::Key>, c: &'static str, d: (char, usize), e: Draw));
call!(fn Draw::choice => (a: &mut Draw, b: impl Into<yew::virtual_dom::Key>, c: &'static str, d: (f64, f64), e: Shows, f: Draw));
sig!(Draw::node: fn(&mut Draw, yew::Html));
sig!(Draw::finish: fn(Draw) -> yew::Html);
all_fields!(DrawTimed { before: std::borrow::Cow<'static, str>, until_ms: Ms, after: std::borrow::Cow<'static, str>, seconds: bool, past: Option<&'static str> });
implements!(DrawTimed: Clone, Default, Send, Sync);
sig!(lockstep::ui::draw::classes: fn(&'static str, &[(bool, &'static str)]) -> std::borrow::Cow<'static, str>);
sig!(lockstep::ui::draw::lock: fn(&mut Draw, (f64, f64), bool, &'static str));
sig!(lockstep::ui::draw::triangle: fn((f64, f64), f64, f64) -> String);
module!(lockstep::ui::focus);
sig!(lockstep::ui::focus::first_seen: fn(&[&str]));
sig!(lockstep::ui::focus::if_nowhere: fn(&[&str]));
sig!(lockstep::ui::focus::panel: fn());
sig!(lockstep::ui::focus::leave_panel: fn());
sig!(lockstep::ui::focus::focus: fn(&web_sys::Element) -> bool);
sig!(lockstep::ui::focus::when_drawn: fn(&'static str));
sig!(lockstep::ui::focus::press_when_drawn: fn(&'static str));
sig!(lockstep::ui::focus::is_in_view: fn(&web_sys::Element) -> bool);
implements!(Keeper: Clone, Default);
sig!(Keeper::watch: fn(&Keeper));
sig!(Keeper::soon: fn(&Keeper));
module!(lockstep::ui::glossary);
all_fields!(Reader { locale: Locale, lesson: Option<(usize, usize)>, on: yew::Callback<Msg> });
implements!(Reader: Clone, PartialEq);
sig!(Reader::told: fn(&Reader, &str, &str) -> yew::Html);
sig!(lockstep::ui::glossary::list: fn(&Reader) -> yew::Html);
module!(lockstep::ui::hands);
implements!(DoneNote: Debug, yew::BaseComponent<Message = (), Properties = HandsProps>);
sig!(lockstep::ui::hands::asked: fn(&web_sys::MouseEvent, &yew::Callback<Msg>));
sig!(lockstep::ui::hands::by_key: fn(Option<&web_sys::Element>, &Rc<Frame>) -> Option<Hands>);
sig!(lockstep::ui::hands::on_thing: fn(&web_sys::Element) -> Option<On>);
sig!(lockstep::ui::hands::run_of: fn(&web_sys::Element) -> CompareSide);
all_fields!(HandsProps { frame: Rc<Frame>, on: yew::Callback<Msg>, on_second: yew::Callback<Msg> });
implements!(HandsProps: Clone, Debug, PartialEq, yew::Properties);
implements!(HandsDialog: Debug, yew::BaseComponent<Message = (), Properties = HandsProps>);
module!(lockstep::ui::header);
all_fields!(HeaderProps { frame: Rc<Frame>, on: yew::Callback<Msg> });
implements!(HeaderProps: Clone, Debug, PartialEq, yew::Properties);
implements!(Header: Debug, yew::BaseComponent<Message = (), Properties = HeaderProps>);
sig!(lockstep::ui::header::leave_present: fn(&Frame, &yew::Callback<Msg>) -> yew::Html);
module!(lockstep::ui::icon);
variants!(Icon { Play, Pause, First, Back, Forward, NextDue, Check, Cross, Hourglass, Broken, Octagon, Warn, Share, Present, More, Sun, Moon, Help, Chevron, Left, Right, Plus, Minus, Bolt, Lock, Unlock, Branch, Eye, Clock, Menu, Search, Pencil, External, Flag, Pair, Send });
implements!(Icon: Copy, Debug, Eq, Hash, Send, Sync);
sig!(lockstep::ui::icon::icon: fn(Icon) -> yew::Html);
sig!(lockstep::ui::icon::sized: fn(Icon, u32) -> yew::Html);
sig!(lockstep::ui::icon::broken_mark: fn(u32) -> yew::Html);
sig!(lockstep::ui::icon::logo: fn() -> yew::Html);
module!(lockstep::ui::keys);
all_fields!(KeysProps { frame: Rc<Frame>, on: yew::Callback<Msg> });
implements!(KeysProps: Clone, Debug, PartialEq, yew::Properties);
implements!(Keys: Debug, yew::BaseComponent<Message = (), Properties = KeysProps>);
implements!(Legend: Debug, yew::BaseComponent<Message = (), Properties = KeysProps>);
module!(lockstep::ui::labels);
call!(fn lockstep::ui::labels::pieces => (a: &str) -> impl Iterator<Item = (&str, bool)>);
sig!(lockstep::ui::labels::split: fn(&str) -> Option<(&str, u32)>);
sig!(lockstep::ui::labels::hue: fn(&SharedNames, &str) -> Option<Hue>);
sig!(lockstep::ui::labels::token: fn(&Frame, &str) -> Option<yew::Html>);
sig!(lockstep::ui::labels::subject: fn(&Frame, &str) -> Option<Subject>);
module!(lockstep::ui::menu);
all_fields!(MenuChoice { text: yew::AttrValue, chosen: bool });
implements!(MenuChoice: Clone, Debug, PartialEq);
all_fields!(MenuProps { class: &'static str, label: &'static str, choices: Vec<MenuChoice>, onchoose: yew::Callback<usize> });
implements!(MenuProps: Clone, Debug, PartialEq, yew::Properties);
implements!(Select: Debug, yew::BaseComponent<Message = (), Properties = MenuProps>);
module!(lockstep::ui::notice);
sig!(lockstep::ui::notice::notice: fn(&Frame, &yew::Callback<Msg>) -> yew::Html);
module!(lockstep::ui::pair);
sig!(lockstep::ui::pair::counterpart: fn(&Frame) -> Option<&str>);
sig!(lockstep::ui::pair::has_before: fn(&Frame) -> bool);
implements!(CompareMenu: Debug, yew::BaseComponent<Message = ()>);
implements!(PairView: Debug, yew::BaseComponent<Message = ()>);
sig!(lockstep::ui::pair::sign: fn(CompareSide) -> yew::Html);
module!(lockstep::ui::panel);
module!(lockstep::ui::panel::ask);
sig!(lockstep::ui::panel::ask::answer_by_selection: fn(&Frame, Option<Subject>, &yew::Callback<Msg>));
sig!(lockstep::ui::panel::ask::answer_by_key: fn(&str) -> bool);
sig!(lockstep::ui::panel::ask::ask_card: fn(&Frame, usize, &yew::Callback<Msg>) -> yew::Html);
all_fields!(PanelDraft { text: Rc<str> });
implements!(PanelDraft: Clone, Debug, PartialEq);
sig!(lockstep::ui::panel::breakable: fn(&str) -> yew::Html);
sig!(lockstep::ui::panel::prose: fn(&str) -> yew::Html);
all_fields!(PanelFilter { words: String, kinds: u16, routine: bool, selected: bool });
implements!(PanelFilter: Clone, Debug, Default, PartialEq, Send, Sync);
implements!(Bench: Clone, Debug, Default, PartialEq, Send, Sync);
all_fields!(PanelProps { frame: Rc<Frame>, on: yew::Callback<Msg> });
implements!(PanelProps: Clone, Debug, PartialEq, yew::Properties);
implements!(Panel: Debug, yew::BaseComponent<Message = (), Properties = PanelProps>);
implements!(Picker: Debug, yew::BaseComponent<Message = ()>);
module!(lockstep::ui::sheet);
all_fields!(SheetProps { open: bool, locale: Locale, on: yew::Callback<Msg> });
implements!(SheetProps: Clone, Debug, PartialEq, yew::Properties);
implements!(SheetHandle: Debug, yew::BaseComponent<Message = (), Properties = SheetProps>);
module!(lockstep::ui::splitter);
variants!(SplitterLine { Panel, Timeline });
implements!(SplitterLine: Copy, Debug, Eq, Send, Sync);
sig!(lockstep::ui::splitter::restore: fn());
all_fields!(SplitterProps { line: SplitterLine, label: &'static str });
implements!(SplitterProps: Clone, Debug, PartialEq, Send, Sync, yew::Properties);
implements!(Splitter: Debug, yew::BaseComponent<Message = (), Properties = SplitterProps>);
sig!(Shows::msg: fn(Shows) -> Msg);
implements!(Stage: Debug, yew::BaseComponent<Message = ()>);
sig!(lockstep::ui::stage::resting: fn(SlotState) -> Option<TokenTokenState>);
sig!(lockstep::ui::stage::last_sentence: fn(&Frame) -> Option<String>);
implements!(Narration: Debug, yew::BaseComponent<Message = ()>);
sig!(lockstep::ui::stage::token_state: fn(StageTokenState) -> TokenTokenState);
module!(lockstep::ui::timeline::marks);
constant!(lockstep::ui::timeline::marks::MARGIN_PX: f64);
all_fields!(MarkView { at_ms: Ms, look: MarkLook });
implements!(MarkView: Clone, Debug, PartialEq);
variants!(MarkLook { Beats(Beats), Tick(Word), Bookmark, Due(Word) });
implements!(MarkLook: Clone, Debug, PartialEq);
implements!(Word: Clone, Debug, Default, PartialEq);
all_fields!(Beats { first: usize, last: usize, seen: usize, text: yew::AttrValue });
implements!(Beats: Clone, Debug, PartialEq);
sig!(lockstep::ui::timeline::marks::word: fn(&TimelineMarkKind, &Core, &Frame, &Speaker<'_>) -> Option<String>);
sig!(lockstep::ui::timeline::marks::command_of: fn(&Core, u32) -> Option<&Command>);
sig!(lockstep::ui::timeline::marks::layout: fn(&Frame, &View, &[TimelineMark], &dyn Fn(&TimelineMarkKind) -> Option<String>, &[(Ms, MsgId)], &Speaker<'_>) -> Vec<MarkView>);
sig!(lockstep::ui::timeline::marks::row_timers: fn(&[(&_, f64)], &_) -> yew::Html);
sig!(lockstep::ui::timeline::marks::marks: fn(&_, &[MarkView], bool, TimelineText, (&yew::Callback<Msg>, &yew::Callback<web_sys::FocusEvent>)) -> yew::Html);
implements!(UiTimelineTimeline: Debug, yew::BaseComponent<Message = ()>);
module!(lockstep::ui::token);
module!(lockstep::ui::token::size);
constant!(lockstep::ui::token::size::STANDARD: (f64, f64));
constant!(lockstep::ui::token::size::COMPACT: (f64, f64));
constant!(lockstep::ui::token::size::SHELF: (f64, f64));
constant!(lockstep::ui::token::size::SMALL: (f64, f64));
constant!(lockstep::ui::token::size::LEGEND: (f64, f64));
constant!(lockstep::ui::token::size::HEAD: (f64, f64));
sig!(Hue: fn(u8) -> Hue);
implements!(Hue: Copy, Debug, Eq, Hash, Send, Sync);
constant!(Hue::NONE: Hue);
sig!(Hue::class: fn(Hue) -> &'static str);
variants!(TokenTokenState { Initialised, Ready, InFlight(Option<(i64, i64)>), Invisible(Option<(i64, i64)>), Away, Retry(u32), Blocked, Scheduled, Acknowledged, Dead, Passed, Arriving });
implements!(TokenTokenState: Copy, Debug, Eq, Hash, Send, Sync);
all_fields!(Look { label: yew::AttrValue, hue: Hue, state: TokenTokenState, size: (f64, f64), again: bool });
implements!(Look: Clone, Debug, PartialEq);
sig!(lockstep::ui::token::radius: fn(f64) -> f64);
sig!(lockstep::ui::token::shape: fn(&mut Draw, &Look));
sig!(lockstep::ui::token::shape_at: fn(&mut Draw, &Look, (f64, f64)));
all_fields!(TokenProps { look: Look });
implements!(TokenProps: Clone, Debug, PartialEq, yew::Properties);
implements!(Token: Debug, yew::BaseComponent<Message = (), Properties = TokenProps>);
implements!(Patterns: Debug, yew::BaseComponent<Message = (), Properties = ()>);
module!(lockstep::ui::transport);
all_fields!(TransportProps { frame: Rc<Frame>, on: yew::Callback<Msg> });
implements!(TransportProps: Clone, Debug, PartialEq, yew::Properties);
implements!(Transport: Debug, yew::BaseComponent<Message = (), Properties = TransportProps>);
module!(lockstep::ui::verdicts);
all_fields!(VerdictsProps { frame: Rc<Frame>, on: yew::Callback<Msg> });
implements!(VerdictsProps: Clone, Debug, PartialEq, yew::Properties);
implements!(Verdicts: Debug, yew::BaseComponent<Message = (), Properties = VerdictsProps>);
sig!(lockstep::ui::verdicts::checked: fn(&Rc<Frame>, &yew::Callback<Msg>) -> yew::Html);

// Properties that have no public path but that `html!` sets by name.
type PairViewProperties = <PairView as yew::BaseComponent>::Properties;
all_fields!(PairViewProperties { frame: Rc<Frame>, calm: Rc<Frame>, pair: Rc<Pair>, on: yew::Callback<Msg>, on_second: yew::Callback<Msg> });
type CompareMenuProperties = <CompareMenu as yew::BaseComponent>::Properties;
all_fields!(CompareMenuProperties { frame: Rc<Frame>, on: yew::Callback<Msg> });
type PickerProperties = <Picker as yew::BaseComponent>::Properties;
all_fields!(PickerProperties { frame: Rc<Frame>, on: yew::Callback<Msg> });
type StageProperties = <Stage as yew::BaseComponent>::Properties;
all_fields!(StageProperties { frame: Rc<Frame>, calm: Rc<Frame>, on: yew::Callback<Msg> });
type NarrationProperties = <Narration as yew::BaseComponent>::Properties;
all_fields!(NarrationProperties { frame: Rc<Frame>, on: yew::Callback<Msg> });
type UiTimelineTimelineProperties = <UiTimelineTimeline as yew::BaseComponent>::Properties;
all_fields!(UiTimelineTimelineProperties { frame: Rc<Frame>, on: yew::Callback<Msg>, on_second: yew::Callback<Msg> });
