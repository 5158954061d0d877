//! The timeline's breaks.

use super::super::Control;
use crate::base::time_axis::TimeAxis;
use crate::fixtures::Page;

fn axis(page: &mut Page) -> TimeAxis {
    let report = page.report();
    TimeAxis::new(report.breaks, report.timeline_ms)
}

#[test]
fn the_actions_around_a_long_delay_stay_apart() {
    let mut page = Page::starter();
    page.pause_ms = 2_000;
    page.send("A");
    page.send_delayed("B", 16);
    page.send("C");
    page.wait(10_000);
    page.skip();
    page.send("A");
    page.send("C");

    let axis = axis(&mut page);
    assert_eq!(axis.breaks.len(), 1);
    let places: Vec<i64> =
        page.report().marks.iter().map(|mark| axis.permille(mark.at_ms)).collect();
    assert!(
        places.len() == 5 && places.array_windows().all(|[one, next]| next - one >= 50),
        "{places:?}"
    );

    // Dragging the slider must not move what it points at.
    for at_ms in [900_000, 5_000] {
        page.player.jump_to(at_ms);
        assert_eq!(self::axis(&mut page), axis);
    }
}

#[test]
fn traffic_leaves_no_break() {
    let mut page = Page::starter();
    page.use_control(&Control::Traffic(1));
    page.wait(200_000);
    assert_eq!(axis(&mut page).breaks, []);
}
