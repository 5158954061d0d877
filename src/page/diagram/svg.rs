//! SVG helpers: number formatting, path data and `data-subject` attributes.

use lockstep_sim::base::ids::{
    BrokerId, ClientId, MessageQueue, MsgId, ProducerId, SeriesId, TopicId,
};
use lockstep_sim::world::subject::Subject;

use crate::diagram::geometry::{Point, Rect};

/// Formats a number with at most two decimals. Uses integer arithmetic, because float formatting
/// would add considerably to the binary size.
pub(crate) fn num(value: f64) -> String {
    let mut out = String::new();
    push_num(&mut out, value);
    out
}

fn push_num(out: &mut String, value: f64) {
    // Coordinates stay within a few thousand pixels, so this cannot overflow.
    let hundredths = (value * 100.0).round() as i64;
    let size = hundredths.unsigned_abs();
    if hundredths < 0 {
        out.push('-');
    }
    push_digits(out, size / 100);
    let rest = size % 100;
    if rest > 0 {
        out.push('.');
        out.push(char::from(b'0' + (rest / 10) as u8));
        if !rest.is_multiple_of(10) {
            out.push(char::from(b'0' + (rest % 10) as u8));
        }
    }
}

/// Appends digits without allocating, since a frame formats hundreds of numbers.
fn push_digits(out: &mut String, whole: u64) {
    if whole >= 10 {
        push_digits(out, whole / 10);
    }
    out.push(char::from(b'0' + (whole % 10) as u8));
}

/// Formats a `translate(x y)` transform.
pub(crate) fn translate(x: f64, y: f64) -> String {
    let mut out = String::with_capacity(32);
    out.push_str("translate(");
    push_num(&mut out, x);
    out.push(' ');
    push_num(&mut out, y);
    out.push(')');
    out
}

/// Builder for SVG path data. Parameters `x` and `y` are absolute; `dx` and `dy` are relative.
#[derive(Default)]
pub(crate) struct Path {
    data: String,
    pen: Point,
    /// The points that the pen has reached, each with the stroke that led there.
    strokes: Vec<(Stroke, Point)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stroke {
    Move,
    Line,
    /// An S-curve that starts and ends horizontally, or vertically.
    Wire,
    Fall,
}

impl Path {
    /// Starts a path at a point.
    pub(crate) fn at(x: f64, y: f64) -> Self {
        Self::default().m(x, y)
    }

    fn put(mut self, command: char, values: &[f64]) -> Self {
        self.data.push(command);
        for (i, value) in values.iter().enumerate() {
            if i > 0 {
                self.data.push(' ');
            }
            push_num(&mut self.data, *value);
        }
        self
    }

    /// Notes that the path goes on to a point.
    fn reach(mut self, stroke: Stroke, x: f64, y: f64) -> Self {
        self.pen = (x, y);
        self.strokes.push((stroke, self.pen));
        self
    }

    fn reach_by(self, dx: f64, dy: f64) -> Self {
        let (x, y) = self.pen;
        self.reach(Stroke::Line, x + dx, y + dy)
    }

    pub(crate) fn strokes(&self) -> &[(Stroke, Point)] {
        &self.strokes
    }

    /// Moves to a point without drawing.
    pub(crate) fn m(self, x: f64, y: f64) -> Self {
        self.reach(Stroke::Move, x, y).put('M', &[x, y])
    }

    /// Adds a horizontal line to `x`.
    pub(crate) fn h(self, x: f64) -> Self {
        let y = self.pen.1;
        self.reach(Stroke::Line, x, y).put('H', &[x])
    }

    /// Adds a relative horizontal line.
    pub(crate) fn dh(self, dx: f64) -> Self {
        self.reach_by(dx, 0.0).put('h', &[dx])
    }

    /// Adds a vertical line to `y`.
    pub(crate) fn v(self, y: f64) -> Self {
        let x = self.pen.0;
        self.reach(Stroke::Line, x, y).put('V', &[y])
    }

    /// Adds a relative vertical line.
    pub(crate) fn dv(self, dy: f64) -> Self {
        self.reach_by(0.0, dy).put('v', &[dy])
    }

    /// Adds a relative line.
    pub(crate) fn l(self, dx: f64, dy: f64) -> Self {
        self.reach_by(dx, dy).put('l', &[dx, dy])
    }

    /// Adds a cubic Bézier curve with horizontal tangents and control points at half the distance.
    pub(crate) fn wire(self, from_x: f64, from_y: f64, x: f64, y: f64) -> Self {
        let middle = (from_x + x) / 2.0;
        self.reach(Stroke::Wire, x, y).put('C', &[middle, from_y, middle, y, x, y])
    }

    /// Adds a cubic Bézier curve with vertical tangents and control points at half the distance.
    pub(crate) fn fall(self, from_y: f64, from_x: f64, x: f64, y: f64) -> Self {
        let middle = (from_y + y) / 2.0;
        self.reach(Stroke::Fall, x, y).put('C', &[from_x, middle, x, middle, x, y])
    }

    /// Adds a rectangle for filling, unless it has no width.
    pub(crate) fn rect(self, Rect { x, y, w, h }: Rect) -> Self {
        match w > 0.0 {
            true => self.m(x, y).dh(w).dv(h).dh(-w),
            false => self,
        }
    }

    /// Returns the path data.
    pub(crate) fn done(self) -> String {
        self.data
    }

    /// Closes the path and returns its data.
    pub(crate) fn z(mut self) -> String {
        self.data.push('z');
        self.data
    }
}

/// Encodes a subject as a `data-subject` attribute value.
pub(crate) fn subject_id(subject: Subject) -> String {
    match subject {
        Subject::Message(id) => format!("m{}", id.0),
        Subject::Queue(q) => format!("q{}.{}.{}", q.topic.0, q.broker.0, q.id),
        Subject::Lock(q) => format!("k{}.{}.{}", q.topic.0, q.broker.0, q.id),
        Subject::Client(id) => format!("c{}", id.0),
        Subject::Producer(id) => format!("p{}", id.0),
        Subject::MessageGroup(id) => format!("g{}", id.0),
        Subject::Level(level) => format!("l{level}"),
    }
}

/// Parses a `data-subject` attribute value.
pub(crate) fn subject_of(id: &str) -> Option<Subject> {
    let (kind, rest) = id.split_at_checked(1)?;
    Some(match kind {
        "m" => Subject::Message(MsgId(rest.parse().ok()?)),
        "c" => Subject::Client(ClientId(rest.parse().ok()?)),
        "p" => Subject::Producer(ProducerId(rest.parse().ok()?)),
        "g" => Subject::MessageGroup(SeriesId(rest.parse().ok()?)),
        "l" => Subject::Level(rest.parse().ok()?),
        "q" => Subject::Queue(queue_of(rest)?),
        "k" => Subject::Lock(queue_of(rest)?),
        _ => return None,
    })
}

fn queue_of(id: &str) -> Option<MessageQueue> {
    let mut parts = id.split('.');
    Some(MessageQueue {
        topic: TopicId(parts.next()?.parse().ok()?),
        broker: BrokerId(parts.next()?.parse().ok()?),
        id: parts.next()?.parse().ok()?,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn subjects_survive_the_attribute() {
        let queue = MessageQueue { topic: TopicId(2), broker: BrokerId(1), id: 63 };
        for subject in [
            Subject::Message(MsgId(12)),
            Subject::Queue(queue),
            Subject::Lock(queue),
            Subject::Client(ClientId(1)),
            Subject::Producer(ProducerId(0)),
            Subject::MessageGroup(SeriesId(3)),
            Subject::Level(18),
        ] {
            assert_eq!(subject_of(&subject_id(subject)), Some(subject));
        }
        assert_eq!(subject_of(""), None);
        assert_eq!(subject_of("mx"), None);
        assert_eq!(subject_of("q1.2"), None);
    }

    #[test]
    fn numbers_are_short() {
        assert_eq!(num(12.0), "12");
        assert_eq!(num(1.0 / 3.0), "0.33");
        assert_eq!(num(-0.05), "-0.05");
        assert_eq!(num(-0.001), "0");
        assert_eq!(translate(3.5, -2.0), "translate(3.5 -2)");
        assert_eq!(Path::at(1.0, 2.0).h(3.25).dv(-4.0).z(), "M1 2H3.25v-4z");
    }
}
