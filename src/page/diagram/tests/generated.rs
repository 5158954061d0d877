//! A generator of whole systems with faults.

use fastrand::Rng;

/// The end of every generated run.
pub(crate) const END_MS: i64 = 90_000;

/// Returns a scenario with up to 3 masters and their slaves, 64 queues in each of 3 topics, 6 consumer
/// groups and 12 consumers.
pub(crate) fn system(rng: &mut Rng) -> String {
    let mut lines = vec![format!("run until {END_MS}ms")];
    let is_small = rng.u8(..4) == 0;
    let mut count = |most: usize| if is_small { 1 } else { rng.usize(1..=most) };
    let masters = &["broker", "broker-b", "broker-c"][..count(3)];
    let topics = &["orders", "payments", "stock-changes"][..count(3)];
    let groups = &["billing", "audit", "shipping", "search-index", "mail", "fraud"][..count(6)];
    let consumers = count(11) + 1;

    // Each fault comes with its recovery.
    let mut faults = vec![("proxy stops".to_owned(), "proxy starts".to_owned())];
    let outage = |name: &str| (format!("{name} crashes"), format!("{name} starts"));
    let partition = |a: &str, b: &str| (format!("cut {a} from {b}"), format!("heal {a} and {b}"));

    lines.extend(masters[1..].iter().map(|name| format!("add broker {name}")));
    for (index, master) in masters.iter().enumerate() {
        faults.push(outage(master));
        if rng.u8(..3) == 0 {
            lines.push(format!("add slave s{index} of {master}"));
            faults.push(outage(&format!("s{index}")));
        }
    }

    for (index, topic) in topics.iter().enumerate() {
        let most = if is_small { 3 } else { [3, 8, 64 / masters.len()][rng.usize(..3)] };
        let is_grpc = rng.u8(..3) == 0;
        let (kind, selector, peer) =
            if is_grpc { ("FIFO", "message-group", "proxy") } else { ("", "hash", "broker") };
        lines.push(format!("topic {topic} {kind} {} queues", rng.usize(1..=most)));
        lines.push(format!("producer p{index} to {topic}, selects by {selector}"));
        faults.push(partition(&format!("p{index}"), peer));

        for series in ('A'..='Z').skip(8 * index).take(rng.usize(1..=8)) {
            let delay = if !is_grpc && rng.u8(..6) == 0 {
                format!(", delay level {}", rng.u8(2..=5))
            } else {
                String::new()
            };
            lines.push(format!(
                "at {}s p{index} sends {series}1..{series}{}{delay}",
                rng.u8(2..40),
                rng.u8(2..14)
            ));
            if rng.u8(..8) == 0 {
                lines.push(format!("at 1s {series}2 fails always"));
            }
        }
    }

    let mut is_grpc = Vec::new();
    for group in groups {
        let kinds =
            ["orderly", "orderly, max-reconsume-times 2", "concurrent", "fifo, retry-max-times 2"];
        let kind = kinds[rng.usize(..kinds.len())];
        let topic = topics[rng.usize(..topics.len())];
        lines.push(format!("group {group} reads {topic} {kind}, handles in {}s", rng.u8(1..5)));
        is_grpc.push(kind.starts_with("fifo"));
    }

    for index in 0..consumers {
        let group = if rng.bool() { 0 } else { rng.usize(..groups.len()) };
        let name = format!("worker{index}");
        let (client, peer) = if is_grpc[group] { ("grpc push", "proxy") } else { ("", "broker") };
        lines.push(format!("consumer {name} in {} {client}", groups[group]));
        faults.push(match rng.u8(..3) {
            0 => (format!("{name} crashes"), format!("{name} starts")),
            1 => (format!("{name} hangs"), format!("{name} resumes")),
            _ => partition(&name, peer),
        });
    }

    rng.shuffle(&mut faults);
    for (fault, recovery) in faults.iter().take(rng.usize(..5)) {
        let at_s = rng.u8(3..40);
        lines.push(format!("at {at_s}s {fault}\nat {}s {recovery}", at_s + rng.u8(5..50)));
    }
    lines.join("\n") + "\n"
}
