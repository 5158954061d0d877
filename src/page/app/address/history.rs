//! The browser's history entry. Its fragment is public; its state survives a reload and Back, but
//! never leaves the tab.

use lockstep_sim::base::hash::StableHasher;

use super::{Address, LinkedView, Start};

/// Maximum length of the URL fragment, in bytes. Browsers accept more, but their limits differ, and
/// tools that display or store URLs have lower ones.
pub(crate) const MAX_FRAGMENT_LEN: usize = 32 * 1024;

/// The state of an entry whose time this tab has written. Any other state is the whole address.
const OWN_ENTRY: &str = "stood";

/// The history entry that an address is written to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Entry {
    /// Back returns to the current one.
    New,
    Same,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Location {
    /// With its `#`, unless it is empty.
    pub fragment: String,
    /// `None` for a link that was typed or clicked.
    pub state: Option<String>,
}

impl Location {
    /// Returns the entry that shows `public` in the address bar, and opens `whole` in this tab.
    pub(crate) fn of(whole: &Address, public: &Address) -> Self {
        let printed = public.print();
        let link = whole.run();

        if printed.len() > MAX_FRAGMENT_LEN {
            // The hash gives different links different URLs.
            let is_playground = link.is_some_and(|link| link.view.is_playground);
            let view = LinkedView { is_playground, ..LinkedView::default() }.print();
            let fragment = format!("#k={:016x}{view}", StableHasher::of(&printed.as_str()));
            return Self { fragment, state: Some(whole.print()) };
        }

        let has_time =
            matches!(link.and_then(|link| link.at), Some(Start::Instant(_) | Start::Revisit(_)));
        let state =
            if whole == public { has_time.then(|| OWN_ENTRY.into()) } else { Some(whole.print()) };
        Self { fragment: format!("#{printed}"), state }
    }

    pub(crate) fn address(&self) -> Address {
        let Some(state) = &self.state else { return Address::parse(&self.fragment) };

        match Address::parse(if state == OWN_ENTRY { &self.fragment } else { state }) {
            Address::Run(link) => Address::Run(link.revisited()),
            address => address,
        }
    }
}
