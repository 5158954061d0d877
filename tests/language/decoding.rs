//! Encodings, and files that are not scenarios.

use super::*;

const TEXT: &str = "title 订单顺序\nseries A message-group 北京\nseries B message-group 杭州\n";

#[test]
fn every_supported_encoding_gives_the_same_text() {
    let marked = format!("\u{feff}{TEXT}");
    let mut files = vec![encoding_rs::GBK.encode(TEXT).0.into_owned()];
    for text in [TEXT, &marked] {
        files.push(text.as_bytes().to_vec());
        files.push(text.encode_utf16().flat_map(u16::to_le_bytes).collect());
        files.push(text.encode_utf16().flat_map(u16::to_be_bytes).collect());
    }
    for bytes in files {
        assert_eq!(decode(&bytes).as_deref(), Ok(TEXT), "{bytes:x?}");
    }
}

#[test]
fn other_encodings_are_rejected_instead_of_garbled() {
    let western = encoding_rs::WINDOWS_1252.encode("topic t\ntitle Cafés “open”x\n").0;
    assert_eq!(decode(&western), Err(InputError::UnknownEncoding { line: 2 }));
    let damaged = [TEXT.as_bytes(), b"# \xb1\xb1\n"].concat();
    assert_eq!(decode(&damaged), Err(InputError::UnknownEncoding { line: 4 }));
    assert_eq!(decode(b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\0\0\x10"), Err(InputError::Binary));
}

#[test]
fn only_a_file_that_is_read_as_gbk_gets_a_notice() {
    let notice = |bytes: &[u8]| {
        let notice = encoding_notice(bytes, &decode(bytes).expect("text"))?;
        Some((notice.span.line, notice.span.column, notice.kind))
    };
    let gbk = |sample: &str| WarningKind::ReadAsGbk(sample.to_owned());
    assert_eq!(notice(&encoding_rs::GBK.encode(TEXT).0), Some((1, 7, gbk("订单顺序"))));
    let western = encoding_rs::WINDOWS_1252.encode("topic t\nseries A message-group Größe\n").0;
    assert_eq!(notice(&western), Some((2, 24, gbk("Gr鲞e"))));
    assert!(notice(&encoding_rs::EUC_KR.encode("title 주문\n").0).is_some());
    assert_eq!(notice(TEXT.as_bytes()), None);
    assert_eq!(notice(&TEXT.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>()), None);
}

#[test]
fn files_of_other_kinds_are_recognized() {
    let trace = "\tat org.example.Listener.consume(Listener.java:42)\n".repeat(9);
    for (text, line) in [
        ("# broker\nbrokerName = a\nbrokerId = 0\nmessageDelayLevel = 1s 5s\n", 2),
        ("{\n  \"table\": {\n    \"a\": 1\n  }\n}\n", 1),
        ("spring:\n  stream:\n    group: billing\n", 1),
        (&trace, 1),
    ] {
        assert_eq!(recognize(text), Err(InputError::NotAScenario { line }), "{text}");
    }
}

#[test]
fn a_scenario_with_errors_is_still_a_scenario() {
    for text in ["", "nonsense", "topik orders\nprodcer p1\n", &SAMPLE.replace("at ", "when ")] {
        assert_eq!(recognize(text), Ok(()), "{text}");
    }
}
