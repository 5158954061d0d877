//! A spinner or a counter with the elapsed time, shown during long work.

use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

/// Work that takes less than this shows no spinner.
const DELAY: Duration = Duration::from_millis(500);
const TICK: Duration = Duration::from_millis(100);

/// Runs `work`, with a spinner on standard error if that is a terminal.
pub(crate) fn on_terminal<T>(label: &str, work: impl FnOnce() -> T) -> T {
    // The target is hidden for a pipe, a file or a terminal that cannot redraw a line.
    let target = ProgressDrawTarget::stderr();
    if target.is_hidden() {
        return work();
    }
    show(target, DELAY, label, work)
}

/// Runs `work`, which calls its argument after each of at most `total` steps. Counts the steps on
/// standard error if that is a terminal.
pub(crate) fn counted<T>(label: &str, total: u32, work: impl FnOnce(&(dyn Fn() + Sync)) -> T) -> T {
    count(ProgressDrawTarget::stderr(), label, total, work)
}

fn count<T>(
    target: ProgressDrawTarget,
    label: &str,
    total: u32,
    work: impl FnOnce(&(dyn Fn() + Sync)) -> T,
) -> T {
    let style = ProgressStyle::with_template("{spinner} {elapsed:>3} {msg} {pos}/{len}");
    let bar = ProgressBar::with_draw_target(Some(total.into()), target)
        .with_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()))
        .with_message(label.to_owned());
    let result = work(&|| bar.inc(1));
    bar.finish_and_clear();
    result
}

/// Runs `work`, draws a spinner once `delay` has passed, and erases it at the end.
fn show<T>(
    target: ProgressDrawTarget,
    delay: Duration,
    label: &str,
    work: impl FnOnce() -> T,
) -> T {
    let (working, finished) = mpsc::channel::<()>();
    let spinner = move || {
        let still_working = |wait| finished.recv_timeout(wait) == Err(RecvTimeoutError::Timeout);
        if !still_working(delay) {
            return;
        }
        let style = ProgressStyle::with_template("{spinner} {elapsed:>3} {wide_msg}");
        let bar = ProgressBar::with_draw_target(None, target)
            .with_style(style.unwrap_or_else(|_| ProgressStyle::default_spinner()))
            .with_elapsed(delay)
            .with_message(label.to_owned());
        while still_working(TICK) {
            bar.tick();
        }
        bar.finish_and_clear();
    };
    thread::scope(|scope| {
        // If no thread can be started, the work runs without a spinner.
        let _ = thread::Builder::new().spawn_scoped(scope, spinner);
        let result = work();
        drop(working);
        result
    })
}

#[cfg(test)]
mod tests {
    use std::io;
    use std::sync::mpsc::{Receiver, Sender};

    use indicatif::TermLike;

    use super::*;

    const ERASED: &str = "(erased)";

    /// A terminal that sends everything drawn on it to a channel.
    #[derive(Debug)]
    struct Recorder(Sender<String>);

    impl TermLike for Recorder {
        fn width(&self) -> u16 {
            80
        }
        fn move_cursor_up(&self, _: usize) -> io::Result<()> {
            Ok(())
        }
        fn move_cursor_down(&self, _: usize) -> io::Result<()> {
            Ok(())
        }
        fn move_cursor_right(&self, _: usize) -> io::Result<()> {
            Ok(())
        }
        fn move_cursor_left(&self, _: usize) -> io::Result<()> {
            Ok(())
        }
        fn write_line(&self, line: &str) -> io::Result<()> {
            self.write_str(line)
        }
        fn write_str(&self, text: &str) -> io::Result<()> {
            self.0.send(text.to_owned()).map_err(io::Error::other)
        }
        fn clear_line(&self) -> io::Result<()> {
            self.write_str(ERASED)
        }
        fn flush(&self) -> io::Result<()> {
            Ok(())
        }
    }

    fn terminal() -> (ProgressDrawTarget, Receiver<String>) {
        let (sender, drawn) = mpsc::channel();
        (ProgressDrawTarget::term_like(Box::new(Recorder(sender))), drawn)
    }

    #[test]
    fn long_work_shows_its_label_and_erases_it() {
        let (target, drawn) = terminal();
        let wait_for_label = || drawn.iter().any(|text| text.contains("Simulating a.scn"));
        assert!(show(target, Duration::ZERO, "Simulating a.scn", wait_for_label));
        let last = drawn.iter().filter(|text| !text.trim().is_empty()).last();
        assert_eq!(last.as_deref(), Some(ERASED));
    }

    #[test]
    fn counter_shows_the_steps_and_erases_them() {
        let (target, drawn) = terminal();
        count(target, "Trying", 9, |step| step());
        let drawn: Vec<String> = drawn.iter().filter(|text| !text.trim().is_empty()).collect();
        assert!(drawn.iter().any(|text| text.contains("Trying 1/9")), "{drawn:?}");
        assert_eq!(drawn.last().map(String::as_str), Some(ERASED));
    }

    #[test]
    fn short_work_draws_nothing() {
        let (target, drawn) = terminal();
        assert_eq!(show(target, Duration::from_secs(3_600), "Simulating a.scn", || 7), 7);
        assert_eq!(drawn.iter().count(), 0);
    }
}
