//! Builder for the children of an SVG group. Every shape has a key so that Yew never reuses an
//! element for another shape: rings and countdowns are updated outside Yew and must keep their
//! element.
//!
//! Shapes are built by function calls because `html!` inlines the construction of each element,
//! which tripled the binary size.

use std::borrow::Cow;

use lockstep_sim::base::ids::Ms;
use lockstep_sim::world::subject::Subject;
use yew::prelude::*;
use yew::virtual_dom::{AttributeOrProperty, Attributes, Key, VNode, VTag};

use crate::diagram::geometry::Rect;
use crate::diagram::svg::{num, subject_id, translate};
use crate::web::platform::paint;

/// One or more CSS classes.
pub(crate) type Class = Cow<'static, str>;

/// Builder for the children of an SVG group.
#[derive(Default)]
pub(crate) struct Draw(Vec<VNode>);

/// A countdown with text before and after it.
#[derive(Clone, Default)]
pub(crate) struct Timed {
    /// Text before the remaining time.
    pub before: Cow<'static, str>,
    /// Deadline.
    pub until_ms: Ms,
    /// Text after the remaining time.
    pub after: Cow<'static, str>,
    /// Whether to show whole seconds.
    pub seconds: bool,
    /// Replacement for the remaining time once the deadline has passed.
    pub past: Option<&'static str>,
}

/// Returns the `opacity` attribute, which an opaque group does not have.
fn translucent(opacity: f64) -> Option<Class> {
    (opacity < 1.0).then(|| num(opacity).into())
}

impl Draw {
    /// Creates an empty builder.
    pub(crate) fn new() -> Self {
        Self::default()
    }

    /// Adds a rounded rectangle.
    pub(crate) fn rect(
        &mut self,
        key: &'static str,
        class: impl Into<Class>,
        rect: Rect,
        radius: f64,
    ) {
        self.add_rect(key, class.into(), rect, radius, None);
    }

    /// Adds a rounded rectangle with an inline style.
    pub(crate) fn styled_rect(
        &mut self,
        key: &'static str,
        class: &'static str,
        rect: Rect,
        radius: f64,
        style: Option<&'static str>,
    ) {
        self.add_rect(key, class.into(), rect, radius, style);
    }

    fn add_rect(
        &mut self,
        key: &'static str,
        class: Class,
        rect: Rect,
        radius: f64,
        style: Option<&'static str>,
    ) {
        const KEYS: &[&str] = &["class", "x", "y", "width", "height", "rx", "style"];
        let numbers = [rect.x, rect.y, rect.w.max(0.0), rect.h.max(0.0), radius];
        let mut values = vec![Some(class)];
        values.extend(numbers.into_iter().map(|v| Some(num(v).into())));
        values.push(style.map(Cow::Borrowed));
        self.0.push(tag("rect", key.into(), KEYS, values, Vec::new()));
    }

    /// Adds a path.
    pub(crate) fn path(
        &mut self,
        key: &'static str,
        class: impl Into<Class>,
        d: impl Into<Cow<'static, str>>,
    ) {
        self.add_path(key, class.into(), d.into());
    }

    fn add_path(&mut self, key: &'static str, class: Class, d: Cow<'static, str>) {
        self.0.push(tag(
            "path",
            key.into(),
            &["class", "d"],
            vec![Some(class), Some(d)],
            Vec::new(),
        ));
    }

    /// Adds a circle.
    pub(crate) fn circle(
        &mut self,
        key: &'static str,
        class: impl Into<Class>,
        at: (f64, f64),
        r: f64,
    ) {
        self.add_circle(key, class.into(), at, r);
    }

    fn add_circle(&mut self, key: &'static str, class: Class, (x, y): (f64, f64), r: f64) {
        let values =
            vec![Some(class), Some(num(x).into()), Some(num(y).into()), Some(num(r).into())];
        self.0.push(tag("circle", key.into(), &["class", "cx", "cy", "r"], values, Vec::new()));
    }

    /// Adds a ring that drains over the time `span`, clockwise from the top.
    pub(crate) fn ring(
        &mut self,
        key: &'static str,
        class: &'static str,
        (x, y): (f64, f64),
        r: f64,
        span: (Ms, Ms),
    ) {
        const KEYS: &[&str] = &["class", "r", "pathLength", "transform", paint::Timed::ATTRIBUTE];
        let values = vec![
            Some(class.into()),
            Some(num(r).into()),
            Some("100".into()),
            Some(format!("{} rotate(-90)", translate(x, y)).into()),
            Some(paint::Timed::Drains { from_ms: span.0, until_ms: span.1 }.value().into()),
        ];
        self.0.push(tag("circle", key.into(), KEYS, values, Vec::new()));
    }

    /// Adds a path with the given stroke width.
    pub(crate) fn stroke(&mut self, key: &'static str, class: &'static str, d: String, width: f64) {
        let values = vec![Some(class.into()), Some(d.into()), Some(num(width).into())];
        self.0.push(tag("path", key.into(), &["class", "d", "stroke-width"], values, Vec::new()));
    }

    /// Adds a progress band along a path, which fills or drains over a time span. Without a span, a
    /// fixed part is drawn.
    pub(crate) fn band(
        &mut self,
        key: &'static str,
        class: &'static str,
        d: String,
        width: f64,
        (span, drains): (Option<(Ms, Ms)>, bool),
    ) {
        const KEYS: &[&str] = &[
            "class",
            "d",
            "stroke-width",
            "pathLength",
            "stroke-dasharray",
            paint::Timed::ATTRIBUTE,
        ];
        let timed = span.map(|(from_ms, until_ms)| match drains {
            true => paint::Timed::Drains { from_ms, until_ms },
            false => paint::Timed::Fills { from_ms, until_ms },
        });
        let values = vec![
            Some(class.into()),
            Some(d.into()),
            Some(num(width).into()),
            Some("100".into()),
            span.is_none().then_some("60 200".into()),
            timed.map(|timed| timed.value().into()),
        ];
        self.0.push(tag("path", key.into(), KEYS, values, Vec::new()));
    }

    /// Adds text. It becomes a text node, so it needs no escaping.
    pub(crate) fn text(
        &mut self,
        key: &'static str,
        class: impl Into<Class>,
        at: (f64, f64),
        text: impl Into<Cow<'static, str>>,
    ) {
        let content = VNode::from(AttrValue::from(text.into()));
        self.add_text(key, class.into(), at, vec![content]);
    }

    /// Adds a countdown.
    pub(crate) fn timed(
        &mut self,
        key: &'static str,
        class: impl Into<Class>,
        at: (f64, f64),
        timed: Timed,
    ) {
        let Timed { until_ms, seconds, past, .. } = timed;
        let left = paint::Timed::Left { until_ms, seconds, past }.value();
        let left = tag(
            "tspan",
            "left".into(),
            &[paint::Timed::ATTRIBUTE],
            vec![Some(left.into())],
            Vec::new(),
        );
        let parts = vec![
            tspan("before", "", timed.before.into_owned(), None),
            left,
            tspan("after", "", timed.after.into_owned(), None),
        ];
        self.add_text(key, class.into(), at, parts);
    }

    pub(crate) fn add_text(
        &mut self,
        key: &'static str,
        class: Class,
        (x, y): (f64, f64),
        children: Vec<VNode>,
    ) {
        let values = vec![Some(class), Some(num(x).into()), Some(num(y).into())];
        self.0.push(tag("text", key.into(), &["class", "x", "y"], values, children));
    }

    /// Adds a label, optionally with font size `px` and compressed to `width`.
    pub(crate) fn label(
        &mut self,
        key: &'static str,
        class: &'static str,
        at: (f64, f64),
        text: &str,
        px: Option<f64>,
        width: Option<f64>,
    ) {
        const KEYS: &[&str] = &["class", "x", "y", "dy", "style", "textLength", "lengthAdjust"];
        let values = vec![
            Some(class.into()),
            Some(num(at.0).into()),
            Some(num(at.1).into()),
            Some("0.36em".into()),
            px.map(|px| format!("font-size:{}px", num(px)).into()),
            width.map(|w| num(w).into()),
            width.map(|_| "spacingAndGlyphs".into()),
        ];
        let content = VNode::from(AttrValue::from(text.to_owned()));
        self.0.push(tag("text", key.into(), KEYS, values, vec![content]));
    }

    /// Adds a group at a position.
    pub(crate) fn group(
        &mut self,
        key: impl Into<Key>,
        class: impl Into<Class>,
        at: (f64, f64),
        inner: Draw,
    ) {
        self.add_group(key.into(), class.into(), at, [None, None, None], inner);
    }

    /// Adds a group that is highlighted together with the subject `of`.
    pub(crate) fn part(
        &mut self,
        key: impl Into<Key>,
        class: impl Into<Class>,
        at: (f64, f64),
        of: Subject,
        inner: Draw,
    ) {
        let values = vec![
            Some(class.into()),
            (at != (0.0, 0.0)).then(|| translate(at.0, at.1).into()),
            Some(subject_id(of).into()),
        ];
        self.0.push(tag("g", key.into(), &["class", "transform", "data-of"], values, inner.0));
    }

    /// Adds a group that selects `subject`, and is highlighted together with `related`.
    pub(crate) fn item(
        &mut self,
        key: usize,
        class: Class,
        subject: Option<Subject>,
        related: Option<Subject>,
        opacity: f64,
        inner: Draw,
    ) {
        let id = |subject: Option<Subject>| subject.map(|subject| subject_id(subject).into());
        let class = Some(class).filter(|class| !class.is_empty());
        let values = vec![class, id(subject), id(related), translucent(opacity)];
        let names = &["class", "data-subject", "data-of", "opacity"];
        self.0.push(tag("g", key.into(), names, values, inner.0));
    }

    /// Adds a group that represents a broker (`b`) or proxy (`p`), identified by its index.
    pub(crate) fn machine(
        &mut self,
        key: impl Into<Key>,
        class: &'static str,
        (kind, id): (char, usize),
        opacity: f64,
        inner: Draw,
    ) {
        let values =
            vec![Some(class.into()), Some(format!("{kind}{id}").into()), translucent(opacity)];
        self.0.push(tag("g", key.into(), &["class", "data-machine", "opacity"], values, inner.0));
    }

    pub(crate) fn add_group(
        &mut self,
        key: Key,
        class: Class,
        at: (f64, f64),
        [subject, shows, event]: [Option<Class>; 3],
        inner: Draw,
    ) {
        const KEYS: &[&str] = &["class", "transform", "data-subject", "data-shows", "data-event"];
        let values = vec![
            Some(class).filter(|class| !class.is_empty()),
            (at != (0.0, 0.0)).then(|| translate(at.0, at.1).into()),
            subject,
            shows,
            event,
        ];
        self.0.push(tag("g", key, KEYS, values, inner.0));
    }

    /// Adds an arbitrary node, which must have a key.
    pub(crate) fn node(&mut self, node: Html) {
        self.0.push(node);
    }

    /// Returns the accumulated children.
    pub(crate) fn finish(self) -> Html {
        Html::from_iter(self.0)
    }
}

pub(crate) fn tspan(
    key: &'static str,
    class: &'static str,
    text: String,
    dx: Option<&'static str>,
) -> VNode {
    let values = vec![Some(class.into()).filter(|c: &Class| !c.is_empty()), dx.map(Cow::Borrowed)];
    let content = VNode::from(AttrValue::from(text));
    tag("tspan", key.into(), &["class", "dx"], values, vec![content])
}

fn tag(
    name: &'static str,
    key: Key,
    keys: &'static [&'static str],
    values: Vec<Option<Class>>,
    children: Vec<VNode>,
) -> VNode {
    let attribute = |value: Class| match value {
        Cow::Borrowed(value) => AttributeOrProperty::Static(value),
        Cow::Owned(value) => AttributeOrProperty::Attribute(value.into()),
    };
    let values = values.into_iter().map(|value| value.map(attribute)).collect();
    let mut tag = VTag::new(name);
    tag.key = Some(key);
    tag.set_attributes(Attributes::Dynamic { keys, values });
    tag.add_children(children);
    tag.into()
}

/// Joins `base` with each class whose condition is true.
pub(crate) fn classes(base: &'static str, more: &[(bool, &'static str)]) -> Cow<'static, str> {
    let mut classes = Cow::Borrowed(base);
    for (_, class) in more.iter().filter(|(applies, _)| *applies) {
        let classes = classes.to_mut();
        classes.push(' ');
        classes.push_str(class);
    }
    classes
}
