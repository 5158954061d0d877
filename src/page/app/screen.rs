//! The screen: the course page or a run, the view of that run, and presentation mode.
//!
//! The first screen and the playground are kinds of run, which the player knows.

/// The ways to show a run. Each has more of the page than the one before it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum View {
    /// One diagram and one caption.
    #[default]
    Diagram,
    /// The same with a timeline and a panel.
    Workbench,
    /// The workbench with the results in place of the diagram and the timeline.
    Results,
}

impl View {
    /// Returns the name used in storage and links.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Diagram => "focus",
            Self::Workbench => "workbench",
            Self::Results => "results",
        }
    }

    pub(crate) fn of_name(name: &str) -> Option<Self> {
        [Self::Diagram, Self::Workbench, Self::Results].into_iter().find(|view| view.name() == name)
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Page {
    /// It covers the open run, which draws its preview.
    Course,
    #[default]
    Run,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Screen {
    page: Page,
    /// Slides cover the page, which returns when the presentation ends.
    is_presenting: bool,
    own_view: View,
    slide_view: View,
}

impl Screen {
    pub(crate) fn new(page: Page, own_view: View, slide_view: View) -> Self {
        Self { page, is_presenting: false, own_view, slide_view }
    }

    /// Returns the page, which slides may cover.
    pub(crate) fn page(self) -> Page {
        self.page
    }

    pub(crate) fn shows_course(self) -> bool {
        self.page == Page::Course && !self.is_presenting
    }

    pub(crate) fn is_presenting(self) -> bool {
        self.is_presenting
    }

    pub(crate) fn view(self) -> View {
        if self.is_presenting { self.slide_view } else { self.own_view }
    }

    pub(crate) fn shows_results(self) -> bool {
        self.view() == View::Results
    }

    pub(crate) fn open(&mut self, page: Page) {
        self.page = page;
    }

    pub(crate) fn present(&mut self, is_presenting: bool) {
        self.is_presenting = is_presenting;
    }

    pub(crate) fn show(&mut self, view: View) {
        *if self.is_presenting { &mut self.slide_view } else { &mut self.own_view } = view;
    }

    pub(crate) fn leave_results(&mut self) {
        self.show(self.view().min(View::Workbench));
    }
}
