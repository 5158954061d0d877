//! Writing of SVG documents. All text and attribute values pass through [`Writer`], which escapes
//! them.

use crate::diagram::svg::num;

/// A buffer of SVG markup.
#[derive(Default)]
pub(super) struct Writer(String);

impl Writer {
    /// Writes an element around the content that `content` writes.
    pub(super) fn element<N: AsRef<str>>(
        &mut self,
        tag: &str,
        attributes: &[(N, String)],
        content: impl FnOnce(&mut Self),
    ) {
        self.0 += &format!("<{tag}");
        for (name, value) in attributes {
            self.0 += &format!(" {}=\"", name.as_ref());
            self.text(value);
            self.0.push('"');
        }
        self.0.push('>');
        content(self);
        self.0 += &format!("</{tag}>");
    }

    pub(super) fn text(&mut self, text: &str) {
        for c in text.chars() {
            match c {
                '<' => self.0 += "&lt;",
                '>' => self.0 += "&gt;",
                '&' => self.0 += "&amp;",
                '"' => self.0 += "&quot;",
                // XML has no way to write these.
                '\0'..='\u{1f}' | '\u{fffe}' | '\u{ffff}' => self.0.push(' '),
                c => self.0.push(c),
            }
        }
    }

    pub(super) fn append(&mut self, other: &Self) {
        self.0 += &other.0;
    }

    #[cfg(target_arch = "wasm32")]
    pub(crate) fn into_markup(self) -> String {
        self.0
    }
}

/// The colours and font of a document.
pub(super) struct Theme {
    pub background: String,
    pub ink: String,
    pub font_family: String,
}

/// A document whose parts are stacked from top to bottom.
pub(super) struct Sheet {
    pub width: f64,
    pub height: f64,
    theme: Theme,
    body: Writer,
}

/// Horizontal margin of paragraphs, equal to the diagram's, in px.
const MARGIN: f64 = 20.0;

impl Sheet {
    pub(super) fn new(width: f64, theme: Theme) -> Self {
        Self { width, height: 0.0, theme, body: Writer::default() }
    }

    pub(super) fn add(&mut self, part: &Writer, height: f64) {
        let shift = [("transform", format!("translate(0 {})", num(self.height)))];
        self.body.element("g", &shift, |body| body.append(part));
        self.height += height;
    }

    /// Adds text, wrapped to the sheet's width.
    pub(super) fn paragraph(&mut self, text: &str, size_px: f64, weight: u32) {
        self.height += 8.0;
        for line in wrap(text, (self.width - 2.0 * MARGIN) / size_px) {
            self.height += size_px * 1.4;
            let attributes = [
                ("x", num(MARGIN)),
                ("y", num(self.height - size_px * 0.3)),
                ("font-size", num(size_px)),
                ("font-weight", weight.to_string()),
                ("fill", self.theme.ink.clone()),
            ];
            self.body.element("text", &attributes, |body| body.text(&line));
        }
    }

    /// Returns the document. `title` is its accessible name, and `defs` holds its patterns.
    pub(super) fn finish(&self, title: &str, language: &str, defs: &Writer) -> String {
        let (width, height) = (num(self.width.ceil()), num(self.height.ceil()));
        let size = [("width", width.clone()), ("height", height.clone())];
        let root = [
            ("xmlns", "http://www.w3.org/2000/svg".to_owned()),
            ("viewBox", format!("0 0 {width} {height}")),
            ("role", "img".to_owned()),
            ("xml:lang", language.to_owned()),
            ("font-family", self.theme.font_family.clone()),
        ];
        let mut out = Writer::default();
        out.element("svg", &[&root[..], &size].concat(), |out| {
            out.element::<&str>("title", &[], |out| out.text(title));
            out.element::<&str>("defs", &[], |out| out.append(defs));
            let fill = [("fill", self.theme.background.clone())];
            out.element("rect", &[&size[..], &fill].concat(), |_| {});
            out.append(&self.body);
        });
        out.0
    }
}

/// Breaks text into lines of at most `max_em`, by an estimate that suits any sans-serif font.
fn wrap(text: &str, max_em: f64) -> Vec<String> {
    let is_wide = |c: char| c >= '\u{2e80}';
    let em = |text: &str| text.chars().map(|c| if is_wide(c) { 1.0 } else { 0.58 }).sum::<f64>();
    let mut lines = vec![String::new()];
    let words = text.split_inclusive(|c: char| c == ' ' || is_wide(c));
    // A word that is longer than a line breaks anywhere.
    for piece in words.flat_map(|word| word.split_inclusive(move |_| em(word) > max_em)) {
        let is_stop = piece.starts_with(['，', '。', '；', '：', '、', '？', '）']);
        match lines.last_mut() {
            Some(line) if is_stop || em(line) + em(piece.trim_end()) <= max_em => *line += piece,
            _ => lines.push(piece.to_owned()),
        }
    }
    lines.iter().map(|line| line.trim().to_owned()).filter(|line| !line.is_empty()).collect()
}

/// Returns the id of the pattern that a computed paint value refers to.
pub(super) fn pattern_id(value: &str) -> Option<&str> {
    Some(value.strip_prefix("url(")?.rsplit_once('#')?.1.trim_end_matches(['"', ')']))
}

/// Rewrites a computed CSS value in SVG 1.1 syntax, which drawing programs also understand.
pub(super) fn plain_value(value: &str) -> String {
    let Some(colour) = value.strip_prefix("color(srgb ") else { return value.replace("px", "") };
    let numbers: Vec<f64> =
        colour.split([' ', '/', ')']).filter_map(|number| number.parse().ok()).collect();
    let byte = |share: f64| (share * 255.0).round() as u8;
    match numbers[..] {
        [r, g, b] => format!("rgb({}, {}, {})", byte(r), byte(g), byte(b)),
        [r, g, b, alpha] => format!("rgba({}, {}, {}, {alpha})", byte(r), byte(g), byte(b)),
        _ => value.to_owned(),
    }
}

/// Returns a file name without its extension: the words of `title`, or `fallback` if it has none.
pub(crate) fn file_stem(title: &str, fallback: &str) -> String {
    let words = title.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    let stem: String =
        words.collect::<Vec<_>>().join("-").to_lowercase().chars().take(60).collect();
    Some(stem).filter(|stem| !stem.is_empty()).unwrap_or_else(|| fallback.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn markup_in_a_title_or_font_name_is_escaped() {
        let (background, ink) = ("white".to_owned(), "black".to_owned());
        let mut sheet = Sheet::new(900.0, Theme { background, ink, font_family: "\"A\"".into() });
        let title = "</title><b>&\u{1}";
        sheet.paragraph(title, 18.0, 650);
        let file = sheet.finish(title, "en", &Writer::default());
        assert_eq!(file.matches("&lt;/title&gt;&lt;b&gt;&amp;").count(), 2, "{file}");
        assert!(file.contains("\"&quot;A&quot;\"") && !file.contains('\u{1}'), "{file}");
    }

    #[test]
    fn text_wraps_at_spaces_and_between_chinese_characters() {
        assert_eq!(wrap("one two three", 5.0), ["one two", "three"]);
        assert_eq!(wrap("一二三，四五六七", 3.0), ["一二三，", "四五六", "七"]);
        assert_eq!(wrap("abcdefgh", 3.0), ["abcde", "fgh"]);
    }

    #[test]
    fn computed_values_become_plain_svg() {
        assert_eq!(plain_value("color(srgb 1 0.5 0)"), "rgb(255, 128, 0)");
        assert_eq!(plain_value("color(srgb 0 0 0 / 0.28)"), "rgba(0, 0, 0, 0.28)");
        assert_eq!(plain_value("4.5px, 3px"), "4.5, 3");
        assert_eq!(pattern_id("url(\"http://localhost/#hatch\")"), Some("hatch"));
    }

    #[test]
    fn a_file_name_has_only_letters_digits_and_hyphens() {
        assert_eq!(file_stem("../<b>My 路线</b>", "track"), "b-my-路线-b");
        assert_eq!(file_stem("…", "track"), "track");
    }
}
