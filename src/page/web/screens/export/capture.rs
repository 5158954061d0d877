//! Conversion of a rendered diagram to SVG. Computed styles become attributes, and the HTML parts of
//! the diagram become rectangles and text, so the result needs no style sheet or `foreignObject`.

use std::collections::BTreeSet;

use wasm_bindgen::JsCast;
use web_sys::{CssStyleDeclaration, Element, HtmlElement, Node, SvgElement};

use super::svg::{Sheet, Theme, Writer, pattern_id, plain_value};
use crate::diagram::svg::num;
use crate::web::platform::viewport::{Rect, client_rect, svg_length_correction, text_measurer};

/// Properties of shapes and text, with the values that need no attribute.
const PAINT: [(&str, &str); 9] = [
    ("fill", ""),
    ("fill-opacity", "1"),
    ("stroke", "none"),
    ("stroke-width", "1px"),
    ("stroke-opacity", "1"),
    ("stroke-dasharray", "none"),
    ("stroke-linecap", "butt"),
    ("stroke-linejoin", "miter"),
    ("paint-order", "normal"),
];
const FONT: [(&str, &str); 4] = [
    ("font-size", ""),
    ("font-weight", ""),
    ("text-anchor", "start"),
    ("writing-mode", "horizontal-tb"),
];

/// The properties of [`PAINT`] and [`FONT`] whose values are lists of lengths.
const LENGTHS: [&str; 3] = ["font-size", "stroke-width", "stroke-dasharray"];

/// Controls that mean nothing in a picture.
const CONTROLS: &str = ".inside-open, select";

const FONT_FILE: &[u8] = include_bytes!("../../../../../www/fonts/inter.woff2");

/// Converter of the diagrams of one document.
pub(crate) struct Capture {
    patterns: BTreeSet<String>,
    font_family: String,
    /// Viewport position of the current part, and the zoom at which it is shown.
    origin: (f64, f64),
    zoom: f64,
    /// The size of one unit of the current `svg` element, in the part's coordinates.
    unit: f64,
    /// Lowest edge of the current part's content.
    bottom: f64,
}

struct Style {
    computed: CssStyleDeclaration,
    /// Factor that corrects the browser's values for [`LENGTHS`].
    correction: f64,
}

impl Style {
    fn of(element: &Element) -> Option<Self> {
        let computed = web_sys::window()?.get_computed_style(element).ok()??;
        let is_svg = element.is_instance_of::<SvgElement>();
        Some(Self {
            computed,
            correction: if is_svg { svg_length_correction(element) } else { 1.0 },
        })
    }

    fn get(&self, property: &str) -> String {
        let value = self.computed.get_property_value(property).unwrap_or_default();
        if self.correction == 1.0 || !LENGTHS.contains(&property) {
            return value;
        }
        let corrected = |length: &str| match length.trim_end_matches("px").parse::<f64>() {
            Ok(px) => format!("{}px", num(px * self.correction)),
            Err(_) => length.to_owned(),
        };
        value.split(", ").map(corrected).collect::<Vec<_>>().join(", ")
    }

    fn px(&self, property: &str) -> f64 {
        self.get(property).trim_end_matches("px").parse().unwrap_or(0.0)
    }
}

fn children(node: &Node) -> impl Iterator<Item = Node> {
    std::iter::successors(node.first_child(), Node::next_sibling)
}

fn part(diagram: &Element, selector: &str) -> Option<HtmlElement> {
    let part: HtmlElement = diagram.query_selector(selector).ok()??.dyn_into().ok()?;
    (part.offset_width() > 0 && part.offset_height() > 0).then_some(part)
}

impl Capture {
    /// Starts a document as wide as `diagram`.
    pub(crate) fn begin(diagram: &Element) -> Option<(Self, Sheet)> {
        let (style, canvas) = (Style::of(diagram)?, part(diagram, ".stage-canvas")?);
        let font_family = style.get("font-family");
        let (background, ink) = (style.get("--stage"), style.get("--ink"));
        let theme = Theme { background, ink, font_family: font_family.clone() };
        let capture = Self {
            patterns: BTreeSet::new(),
            font_family,
            origin: (0.0, 0.0),
            zoom: 1.0,
            unit: 1.0,
            bottom: 0.0,
        };
        Some((capture, Sheet::new(f64::from(canvas.offset_width()), theme)))
    }

    /// Adds a diagram's drawing, time chart and lifecycle, including what is scrolled out of view.
    pub(crate) fn diagram(&mut self, diagram: &Element, sheet: &mut Sheet) {
        for part in
            [".stage-canvas", ".step-chart", ".life-bar"].iter().filter_map(|s| part(diagram, s))
        {
            let (rect, width) = (client_rect(&part), f64::from(part.offset_width()));
            (self.origin, self.bottom) = ((rect.left, rect.top), 0.0);
            self.zoom = rect.width / width;
            let mut content = Writer::default();
            // The parts can be shown at different zooms.
            let scale = (sheet.width / width).min(1.0);
            content.element("g", &[("transform", format!("scale({scale:.3})"))], |out| {
                self.html(&part, out);
            });
            sheet.add(&content, self.bottom * scale + 8.0);
        }
    }

    /// Returns the font and the patterns that the captured shapes use.
    pub(crate) fn defs(mut self) -> Writer {
        let (mut defs, document) =
            (Writer::default(), web_sys::window().and_then(|w| w.document()));
        for id in std::mem::take(&mut self.patterns) {
            if let Some(pattern) = document.as_ref().and_then(|d| d.get_element_by_id(&id)) {
                self.svg(&pattern, &mut defs);
            }
        }
        if let Some(rule) = font_face() {
            defs.element::<&str>("style", &[], |out| out.text(&rule));
        }
        defs
    }

    /// Converts a viewport rectangle to the part's coordinates: x, y, width and height.
    fn local(&self, rect: Rect) -> [f64; 4] {
        [rect.left - self.origin.0, rect.top - self.origin.1, rect.width, rect.height]
            .map(|value| value / self.zoom)
    }

    fn extend_to(&mut self, [_, y, _, height]: [f64; 4]) {
        if height > 0.0 {
            self.bottom = self.bottom.max(y + height);
        }
    }

    fn html(&mut self, element: &Element, out: &mut Writer) -> Option<()> {
        let style = Style::of(element)?;
        let is_control = element.matches(CONTROLS).unwrap_or(false);
        if is_control || style.get("display") == "none" || style.get("clip-path") != "none" {
            return None;
        }
        let rect = self.local(client_rect(element));
        let mut viewport = position(rect).to_vec();
        if element.tag_name() == "svg" {
            for name in ["viewBox", "preserveAspectRatio"] {
                viewport.extend(element.get_attribute(name).map(|value| (name, value)));
            }
            self.unit = view_box_width(element).map_or(1.0, |width| rect[2] / width);
            viewport.push(("overflow", "visible".to_owned()));
            out.element("svg", &viewport, |out| {
                for child in children(element).filter_map(|node| node.dyn_into::<Element>().ok()) {
                    self.extend_to(self.local(client_rect(&child)));
                    self.svg(&child, out);
                }
            });
            return Some(());
        }
        self.frame(&style, rect, out);
        let mut content = |out: &mut Writer| {
            for node in children(element) {
                match node.dyn_ref::<Element>() {
                    Some(child) => self.html(child, out),
                    None => self.html_text(&node, &style, out),
                };
            }
        };
        if style.get("overflow-x") == "hidden" || style.get("overflow-y") == "hidden" {
            viewport.push(("viewBox", rect.map(num).join(" ")));
            out.element("svg", &viewport, content);
        } else {
            content(out);
        }
        Some(())
    }

    /// Draws an HTML element's background and its outline or border.
    fn frame(&mut self, style: &Style, rect: [f64; 4], out: &mut Writer) {
        let fill = Some(style.get("background-color")).filter(|fill| fill != "rgba(0, 0, 0, 0)");
        let has = |edge: &&str| style.get(&format!("{edge}-style")) != "none";
        let edge = ["outline", "border-top"].into_iter().find(has);
        if fill.is_none() && edge.is_none() {
            return;
        }
        let mut attributes = position(rect).to_vec();
        attributes.push(("rx", num(style.px("border-top-left-radius"))));
        attributes.push(("fill", fill.map_or("none".to_owned(), |fill| plain_value(&fill))));
        if let Some(edge) = edge {
            attributes.push(("stroke", plain_value(&style.get(&format!("{edge}-color")))));
            attributes.push(("stroke-width", num(style.px(&format!("{edge}-width")))));
            if style.get(&format!("{edge}-style")) != "solid" {
                attributes.push(("stroke-dasharray", "3 2".to_owned()));
            }
        }
        self.extend_to(rect);
        out.element("rect", &attributes, |_| {});
    }

    /// Draws a text node line by line. Each line keeps its measured width in any font.
    fn html_text(&mut self, node: &Node, style: &Style, out: &mut Writer) -> Option<()> {
        let range = web_sys::window()?.document()?.create_range().ok()?;
        let measure = text_measurer(&node.parent_element()?);
        let (mut lines, mut offset) = (Vec::<([f64; 4], String)>::new(), 0);
        for c in node.node_value()?.chars() {
            range.set_start(node, offset).ok()?;
            offset += c.len_utf16() as u32;
            range.set_end(node, offset).ok()?;
            let rect = self.local(measure(&range));
            match lines.last_mut() {
                Some((_, text)) if c.is_whitespace() => text.push(c),
                None if c.is_whitespace() => {}
                Some((line, text)) if (rect[1] - line[1]).abs() < rect[3] / 2.0 => {
                    line[2] = rect[0] + rect[2] - line[0];
                    text.push(c);
                }
                _ => lines.push((rect, c.to_string())),
            }
        }
        for (rect @ [x, y, width, height], text) in lines {
            let mut attributes = vec![
                ("x", num(x)),
                ("y", num(y + height / 2.0 + 0.36 * style.px("font-size"))),
                ("textLength", num(width)),
                ("lengthAdjust", "spacingAndGlyphs".to_owned()),
                ("fill", plain_value(&style.get("color"))),
            ];
            attributes.extend(self.font(style));
            self.extend_to(rect);
            out.element("text", &attributes, |out| out.text(text.trim_end()));
        }
        Some(())
    }

    fn font(&mut self, style: &Style) -> Vec<(&'static str, String)> {
        let mut attributes = self.properties(style, &FONT);
        let family =
            Some(style.get("font-family")).filter(|family| !family.ends_with(&self.font_family));
        attributes.extend(family.map(|family| ("font-family", family)));
        let line = Some(style.get("text-decoration-line")).filter(|line| line != "none");
        attributes.extend(line.map(|line| ("text-decoration", line)));
        attributes
    }

    fn properties(
        &mut self,
        style: &Style,
        table: &[(&'static str, &str)],
    ) -> Vec<(&'static str, String)> {
        let values = table.iter().map(|(name, default)| (*name, style.get(name), *default));
        let plain = |(name, value, _): (_, String, _)| match pattern_id(&value) {
            Some(id) => {
                self.patterns.insert(id.to_owned());
                (name, format!("url(#{id})"))
            }
            None => (name, plain_value(&value)),
        };
        values.filter(|(_, value, default)| value != default).map(plain).collect()
    }

    fn svg(&mut self, element: &Element, out: &mut Writer) -> Option<()> {
        let (tag, style) = (element.tag_name(), Style::of(element)?);
        let is_empty_group = tag == "g" && !element.has_child_nodes();
        if is_empty_group || tag == "title" || style.get("display") == "none" {
            return None;
        }
        let mut computed = self.properties(&style, &[("opacity", "1")]);
        if !matches!(&*tag, "g" | "pattern") {
            computed.extend(self.properties(&style, &PAINT));
        }
        if matches!(&*tag, "text" | "tspan") {
            computed.extend(self.font(&style));
        }
        // A drawing program may ignore the font, and a wider one would run into the next text.
        // A sprite is scaled, so its width on the screen is not its own.
        if tag == "text"
            && element.child_element_count() == 0
            && element.matches(".travellers text") == Ok(false)
        {
            let [_, _, width, _] = self.local(client_rect(element));
            computed.push(("textLength", num(width / self.unit)));
            computed.push(("lengthAdjust", "spacingAndGlyphs".to_owned()));
        }
        if let Ok(scale) = style.get("scale").parse::<f64>() {
            let own = element.get_attribute("transform").unwrap_or_default();
            computed.push(("transform", format!("scale({scale}) {own}")));
        }
        computed.extend(element.get_attribute("id").map(|id| ("id", id)));
        let mut attributes: Vec<(String, String)> =
            computed.into_iter().map(|(name, value)| (name.to_owned(), value)).collect();
        for name in element.get_attribute_names().iter().filter_map(|name| name.as_string()) {
            let is_for_page = matches!(&*name, "class" | "style" | "role" | "tabindex")
                || name.starts_with("data-")
                || name.starts_with("aria-");
            if !is_for_page && attributes.iter().all(|(known, _)| *known != name) {
                attributes.extend(element.get_attribute(&name).map(|value| (name, value)));
            }
        }
        out.element(&tag, &attributes, |out| {
            for node in children(element) {
                match node.dyn_ref::<Element>() {
                    Some(child) => self.svg(child, out),
                    None => node.node_value().map(|text| out.text(&text)),
                };
            }
        });
        Some(())
    }
}

fn view_box_width(svg: &Element) -> Option<f64> {
    svg.get_attribute("viewBox")?.split(' ').nth(2)?.parse().ok()
}

fn position([x, y, width, height]: [f64; 4]) -> [(&'static str, String); 4] {
    [("x", num(x)), ("y", num(y)), ("width", num(width)), ("height", num(height))]
}

fn font_face() -> Option<String> {
    let data = web_sys::window()?
        .btoa(&String::from_iter(FONT_FILE.iter().copied().map(char::from)))
        .ok()?;
    Some(format!(
        "@font-face{{font-family:Inter;font-weight:400 700;src:url(data:font/woff2;base64,{data})}}"
    ))
}
