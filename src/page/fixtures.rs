//! The page without a browser, for the tests of every layer.

use std::cell::Ref;
use std::rc::Rc;

use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::Session;
use lockstep_sim::world::World;

use crate::base::history::Version;
use crate::i18n::Locale;
use crate::lesson::scenario::Scenario;
use crate::player::{Controller, Effect, Player, Viewpoint};
use crate::playground::{Control, Experiment, Present, Report};

/// The id and the source of every lesson.
pub(crate) const LESSONS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/lesson_texts.rs"));

/// A playground on a machine that is so fast that no time slice ends.
pub(crate) struct Page {
    pub player: Player,
    pub controller: Controller,
    /// The time between two uses of controls.
    pub pause_ms: Ms,
}

impl Page {
    /// Opens a source, paused at a time.
    pub(crate) fn new(source: &str, at_ms: Ms) -> Self {
        Self::with_script(source, source, at_ms)
    }

    /// Opens a source in which the commands that `script` lacks are the user's.
    pub(crate) fn with_script(script: &str, source: &str, at_ms: Ms) -> Self {
        let blank = Scenario::read("", "").expect("an empty source is valid");
        let scenario = Scenario::of_own(source, &blank)
            .unwrap_or_else(|errors| panic!("{errors:?} in {source}"));

        let mut player = Player::new(Rc::new(scenario), || 0.0);
        player.set_playground(true);

        let start = Version { text: script.into(), at_ms: Some(at_ms) };
        let viewpoint = Viewpoint { group: 0, topic: None, locale: Locale::En };
        let controller = Controller::new(start, viewpoint);

        let mut page = Self { player, controller, pause_ms: 300 };
        page.seek(at_ms);
        page
    }

    pub(crate) fn session(&self) -> Ref<'_, Session> {
        Ref::map(self.player.data(), |run| &run.session)
    }

    pub(crate) fn world(&self) -> World {
        self.session().world().clone()
    }

    pub(crate) fn now_ms(&self) -> Ms {
        self.player.now()
    }

    pub(crate) fn locale(&self) -> Locale {
        self.controller.viewpoint.locale
    }

    /// Returns the source that a link would carry.
    pub(crate) fn text(&self) -> String {
        self.player.text().to_string()
    }

    pub(crate) fn with_present<T>(
        &mut self,
        work: impl FnOnce(&mut Experiment, &Present<'_>) -> T,
    ) -> T {
        let controller = &mut self.controller;
        self.player
            .with_present(controller.viewpoint, |present| work(&mut controller.experiment, present))
    }

    pub(crate) fn report(&mut self) -> Report {
        self.controller.catch_up_report(&self.player, 0.0);
        Report::clone(self.controller.report())
    }

    /// Uses a control, and watches its action or the replay that it starts. Returns whether it applied.
    pub(crate) fn try_use(&mut self, control: &Control) -> bool {
        let used_ms = self.now_ms();
        self.controller.use_control(&mut self.player, control);

        let effects = self.player.take_effects().into_iter();
        let shown_ms = effects.filter_map(|effect| match effect {
            Effect::Address { at_ms, .. } => Some(at_ms),
            _ => None,
        });
        self.seek(shown_ms.fold(used_ms.max(self.now_ms()), Ms::max));

        self.controller.error.take().is_none()
    }

    /// Uses a control, and waits until the user's next.
    #[track_caller]
    pub(crate) fn use_control(&mut self, control: &Control) {
        assert!(self.try_use(control), "{control:?} did not apply");
        self.wait(self.pause_ms);
    }

    pub(crate) fn wait(&mut self, ms: Ms) {
        self.wait_until(self.now_ms() + ms);
    }

    pub(crate) fn wait_until(&mut self, at_ms: Ms) {
        self.controller.extend_beyond(&mut self.player, at_ms);
        self.seek(at_ms);
    }

    fn seek(&mut self, at_ms: Ms) {
        self.player.jump_to(at_ms);
        assert_eq!(self.now_ms(), at_ms, "the run ends too early");
    }
}
