//! Tests of the listing itself, on a small crate and changes to it.

use crate::listing::Listing;

const SOURCE: &str = r#"
    mod inner {
        #[derive(Clone)]
        pub struct Point { pub x: u8 }
        pub struct Unnamed;
        impl Unnamed { pub fn get(&self) -> u8 { 0 } }
        pub struct Unreachable;
    }
    pub use inner::Point;
    pub struct Opaque { pub a: u8, b: u8 }
    pub enum Closed { A(Point) }
    #[non_exhaustive]
    pub enum Open { A }
    pub trait Shape { fn area(&self) -> u8; }
    pub fn make(point: &Point) -> inner::Unnamed { inner::Unnamed }
    #[cfg(target_arch = "wasm32")]
    pub mod page { #[component] pub fn View(props: &super::Point) -> yew::Html {} }
    #[cfg(test)]
    pub fn helper() {}
    macro_rules! texts {
        ($($name:ident($($kind:ty),*);)*) => { impl Opaque { $(pub fn $name($(_: $kind),*) {})* } };
    }
    texts! { hello(u8, Result<u8, u8>); }
"#;

fn list(source: &str, released: &Listing) -> Listing {
    crate::list(&[("a".into(), "lib.rs".into())], &|_| Some(source.to_owned()), released)
}

fn breaks(from: &str, to: &str) -> Vec<String> {
    assert!(SOURCE.contains(from), "{from}");
    let released = list(SOURCE, &Listing::default());
    list(&SOURCE.replace(from, to), &released).breaks(&released)
}

#[test]
fn the_listing_has_exactly_the_reachable_items() {
    let expected = "\
a: mod
a::Closed: enum
  exhaustive
  variant A { 0: a::Point }
a::Opaque: struct
  field a: u8
  fn hello(u8, Result<u8, u8>)
a::Open: enum
  variant A
a::Point: struct
  exhaustive
  field x: u8
  impl Clone
a::Shape: trait
  exhaustive
  required fn area(&self) -> u8
a::_::Unnamed: struct
  exhaustive
  fn get(&self) -> u8
a::make: fn(&a::Point) -> a::Unnamed
a::page: mod [wasm32]
a::page::View: component(&a::Point) -> Html [wasm32]
";
    let listing = list(SOURCE, &Listing::default());
    assert_eq!(listing.to_string(), expected);
    assert_eq!(Listing::parse(expected), listing);
}

#[test]
fn breaking_changes_are_reported() {
    for (from, to, expected) in [
        ("A(Point)", "A(Point), B", "added to an exhaustive item: a::Closed: enum / variant B"),
        ("A(Point)", "A(Point, u8)", "removed or changed: a::Closed: enum / variant A"),
        ("x: u8", "x: u8, pub y: u8", "added to an exhaustive item: a::Point: struct / field y"),
        ("x: u8", "x: u8, y: u8", "a::Point: struct / exhaustive"),
        ("pub enum Closed", "#[non_exhaustive] pub enum Closed", "a::Closed: enum / exhaustive"),
        ("-> u8;", "-> u8; fn name(&self);", "a::Shape: trait / required fn name"),
        ("#[derive(Clone)]", "", "a::Point: struct / impl Clone"),
        ("pub fn make", "pub(crate) fn make", "a::make"),
        ("point: &Point", "point: Point", "a::make"),
        ("get(&self)", "get(&mut self)", "a::_::Unnamed: struct / fn get"),
        ("hello(", "greet(", "a::Opaque: struct / fn hello"),
        ("fn View", "fn Stage", "a::page::View"),
        ("pub enum Open", "#[cfg(target_arch = \"wasm32\")] pub enum Open", "Open: enum [native]"),
    ] {
        let breaks = breaks(from, to);
        assert!(breaks.iter().any(|line| line.contains(expected)), "{to}: {breaks:?}");
    }
}

#[test]
fn compatible_changes_are_accepted() {
    for (from, to) in [
        ("Open { A }", "Open { A, B }"),
        ("b: u8", "b: u8, pub c: u8"),
        ("-> u8;", "-> u8; fn name(&self) {}"),
        ("point: &Point", "other: &crate::inner::Point"),
        ("pub fn make", "#[deprecated] pub const fn make"),
        ("#[cfg(target_arch = \"wasm32\")]", ""),
        ("pub struct Unreachable;", ""),
        ("pub struct Opaque", "pub use self::Renamed as Opaque; pub struct Renamed"),
        ("pub mod page", "pub use moved as page; pub mod moved"),
        ("pub use inner::Point;", "pub use all::*; pub mod all { pub use crate::inner::Point; }"),
    ] {
        assert_eq!(breaks(from, to), [""; 0], "{to}");
    }
}

#[test]
fn a_struct_without_a_path_may_be_renamed_with_a_doc_alias() {
    let released = list(SOURCE, &Listing::default());
    let renamed = SOURCE.replace("Unnamed", "Renamed");
    let aliased =
        renamed.replace("pub struct Renamed", "#[doc(alias = \"Unnamed\")] pub struct Renamed");

    assert!(!list(&renamed, &released).breaks(&released).is_empty());
    assert_eq!(list(&aliased, &released).breaks(&released), [""; 0]);
}
