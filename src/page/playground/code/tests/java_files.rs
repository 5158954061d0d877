//! Writes every distinct Java file for `cargo xtask test --rest`, which compiles them.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use super::{ODD_NAME, Part, all_code, built_in, finished, named};
use crate::base::comments;
use crate::i18n::Locale;

const FOLDER: &str = "target/java/generated";

/// Uses the settings that no lesson has. `MODEL` stands for a release.
const RARE_CLASSIC: &str = "\
model MODEL
set sendMsgTimeout 5s
set consumeTimeout 2m
topic a-b 2 queues
topic a_b 2 queues
series U without message-group
group g reads a-b orderly, await-termination 5s, autocommit off, from timestamp 1s, batch 2, suspend 2s
group h reads a-b tagged x and a_b concurrent, delay-level-when-next-consume 2, threads 2
message-model of h is broadcasting
listener of h is idempotent
producer p to a-b selects by modulo, async
producer q to a-b selects by abs-hash
producer r to a-b selects queue 1
allocation of c is circle
consumer c in g
consumer d in h
at 1s p sends A1 U1 tag x, key k, delay level 1
at 1s p sends A2 delay 1s, to a_b
at 2s c stops
";

/// Has a rule for each kind of client. `CLIENT` stands for a consumer's, and `SELECTOR` for a producer's.
const RULES: &str = "\
topic t 2 queues
topic later 1 queue
series U without message-group
group g reads t and later orderly
group h reads t concurrent
listener of h is idempotent
producer a-b to t SELECTOR
producer a_b to t SELECTOR async
producer p to t selects by modulo
consumer c in g CLIENT
consumer d in h CLIENT
after A1 sent, unless A4 sent, a_b sends A2 tag x, key k
after A2 sent, a_b sends U1 delay level 3, to later
after A2 sent, p sends A3
after A3 sent, a-b sends B1 delay 1s
after U1 handled in g, unless A3 handled in h, a-b sends A4
after A1 handled in g, a_b sends A5
after A1 handled in h, p sends A6
at 1s a-b sends A1
";

const RARE_GRPC: &str = "\
topic t FIFO 2 queues
topic later DELAY 1 queue
series U without message-group
group g reads t tagged x and later fifo, accelerator on
group h reads t concurrent
producer p to t async
consumer c in g grpc push 2 threads
consumer d in g simple in a loop 2 threads
consumer e in h simple in a loop
at 0s A1 throws once
at 1s p sends A1 tag x, key k
at 1s p sends U1 delay 1s, to later
at 2s c stops
";

#[test]
fn every_file_names_the_artifact_to_compile_it_with() {
    let mut sources: Vec<String> = built_in().into_iter().map(|(_, source)| source).collect();
    sources.extend(["4.6", "4.9", "5.5"].map(|model| RARE_CLASSIC.replace("MODEL", model)));
    sources.push(RARE_GRPC.to_owned());
    for (selector, client) in
        [("selects by hash,", ""), ("", "grpc push"), ("", "simple in a loop")]
    {
        sources.push(
            RULES.replace("SELECTOR", selector).replace("CLIENT", client).replace(",\n", "\n"),
        );
    }

    let sessions = sources.iter().map(|source| finished(source));
    let with_odd_names = ["", "grpc push"].map(|consumer| named(ODD_NAME, consumer));

    let mut files = BTreeSet::new();
    for mut session in sessions.chain(with_odd_names) {
        for code in all_code(&mut session) {
            for part in Part::ALL {
                assert_eq!(comments::untranslated(&code.listing(part).file), [""; 0]);
            }
            files
                .extend([Part::Producer, Part::Consumer].map(|one| code.listing(one).file.clone()));
        }
    }
    files.remove("");

    // Comments do not change the code, so each file is compiled in one of the languages.
    let locales = Locale::ALL.into_iter().cycle();
    let files = files.iter().zip(locales).map(|(file, locale)| comments::translate(file, locale));

    let root = Path::new(env!("LOCKSTEP_ROOT")).join(FOLDER);
    if root.exists() {
        fs::remove_dir_all(&root).unwrap();
    }
    for (index, file) in files.enumerate() {
        let first_line = file.lines().next().unwrap();
        let coordinates = first_line.strip_prefix("// Maven: org.apache.rocketmq:").expect(&file);
        let (artifact, version) = coordinates.split_once(':').expect(&file);

        // The classes have the same names, so each needs a package of its own.
        let folder = root.join(artifact).join(version);
        fs::create_dir_all(&folder).unwrap();
        fs::write(folder.join(format!("{index}.java")), format!("package p{index}; {file}"))
            .unwrap();
    }
}
