//! Client IDs, allocation strategies, the message model and idempotence.

use lockstep_scenario::{load, print_command};

const BASE: &str = "topic T\ngroup G reads T concurrent\nconsumer c1 in G\n";

#[test]
fn a_property_is_printed_as_it_was_written() {
    for line in [
        "client-id of c1 is 10.0.0.7@app",
        "client-id of c1 is \"two words\"",
        "allocation of c1 is circle",
        "allocation of c1 is average",
        "message-model of G is broadcasting",
        "message-model of G is clustering",
        "listener of G is idempotent",
        "on-interrupt of G is fail",
        "on-interrupt of G is continue",
    ] {
        let program = load(&format!("{BASE}{line}\n")).expect(line);
        let mut set = program.commands.iter().filter(|p| p.command.property().is_some());
        let printed = set.next().map(|p| print_command(0, &p.command));
        assert_eq!(printed.as_deref(), Some(format!("at 0 {line}").as_str()));
    }
}

#[test]
fn a_property_of_an_unknown_or_grpc_consumer_is_an_error_at_the_name() {
    for (lines, name) in [
        ("client-id of c9 is x", "c9"),
        ("listener of H is idempotent", "H"),
        ("consumer c2 in G grpc push\nallocation of c2 is circle", "c2"),
        ("consumer c2 in G simple\nmessage-model of G is broadcasting", "G"),
    ] {
        let text = format!("{BASE}{lines}\n");
        let problems = load(&text).expect_err(lines);
        let span = problems[0].span;
        assert_eq!(&text[span.start..span.end], name, "{lines}");
    }
}
