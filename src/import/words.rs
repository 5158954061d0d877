//! Lists of names.

/// Names with spaces between them.
#[derive(Clone, Copy)]
pub(crate) struct Words(pub &'static str);

impl Words {
    pub(crate) fn iter(self) -> impl Iterator<Item = &'static str> {
        self.0.split(' ')
    }

    pub(crate) fn has(self, word: &str) -> bool {
        self.0.contains(word) && self.iter().any(|own| own == word)
    }

    /// Whether a text contains one of the names.
    pub(crate) fn any_in(self, text: &str) -> bool {
        self.iter().any(|own| text.contains(own))
    }
}
