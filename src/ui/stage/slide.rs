//! Horizontal scrolling animation of a lane's carrier.

use web_sys::Element;

use super::rests::Carrier;
use super::route::{ease, travel_ms, Point};
use super::svg::translate;

/// A carrier's element and its horizontal offset.
pub struct Slide {
    element: Element,
    base: i64,
    x: f64,
    to: f64,
    travel: Option<Travel>,
    written: Written,
}

/// The last written `transform` of an element, in hundredths of a pixel.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Written(Option<(i64, i64)>);

impl Written {
    /// Describes an element that was rendered with this translation.
    pub fn at(by: Point) -> Self {
        Self::of(Some(by))
    }

    fn of(by: Option<Point>) -> Self {
        let hundredths = |value: f64| (value * 100.0).round() as i64;
        Self(by.map(|(x, y)| (hundredths(x), hundredths(y))))
    }

    /// Sets the element's translation, or removes it for `None`. Skips the write if it is
    /// unchanged.
    pub fn renew(&mut self, element: &Element, by: Option<Point>) {
        let next = Self::of(by);
        if *self == next {
            return;
        }
        *self = next;
        // Fails only for an invalid attribute name.
        let _ = match by {
            Some((x, y)) => element.set_attribute("transform", &translate(x, y)),
            None => element.remove_attribute("transform"),
        };
    }
}

struct Travel {
    from: f64,
    began_ms: Option<f64>,
    lasts_ms: f64,
}

impl Slide {
    /// Creates a slide at the carrier's target position; `None` if it has no element yet.
    pub fn of(carrier: &Carrier) -> Option<Self> {
        let (base, x) = (carrier.base, carrier.shift);
        let (element, written) = (carrier.node.cast()?, Written::default());
        let mut slide = Self { element, base, x, to: x, travel: None, written };
        slide.write();
        Some(slide)
    }

    /// Whether the animation is running.
    pub fn is_busy(&self) -> bool {
        self.travel.is_some()
    }

    /// Whether the element is still in the document.
    pub fn is_there(&self) -> bool {
        self.element.is_connected()
    }

    /// Starts moving to the carrier's new position. Snaps there if `still` is set or the carrier
    /// was rebased.
    pub fn go(&mut self, carrier: &Carrier, still: bool, speed: f64) {
        let rebased = self.base != carrier.base;
        if !rebased && self.to == carrier.shift && !(still && self.is_busy()) {
            return;
        }
        (self.base, self.to) = (carrier.base, carrier.shift);
        if still || rebased {
            (self.x, self.travel) = (self.to, None);
            self.write();
        } else {
            let lasts_ms = travel_ms((self.to - self.x).abs(), speed);
            self.travel = Some(Travel { from: self.x, began_ms: None, lasts_ms });
        }
    }

    /// Advances the animation to `real_ms`. Returns whether it is still running.
    pub fn step(&mut self, real_ms: f64) -> bool {
        let Some(travel) = &mut self.travel else { return false };
        let began = *travel.began_ms.get_or_insert(real_ms);
        let share = ((real_ms - began) / travel.lasts_ms).clamp(0.0, 1.0);
        self.x = travel.from + (self.to - travel.from) * ease(share);
        if share >= 1.0 {
            (self.x, self.travel) = (self.to, None);
        }
        self.write();
        self.is_busy()
    }

    fn write(&mut self) {
        self.written.renew(&self.element, Some((self.x, 0.0)));
    }
}
