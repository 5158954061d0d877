//! A lesson's [`Exercise`]: the sources of its choices, and the verdict on the one that is open. The
//! first module reaches this code only through the chunk's table.

use std::rc::Rc;

use lockstep_scenario::{Evidence, achieved, solution, solution_with};
use lockstep_sim::base::ids::Ms;

use super::Player;
use crate::base::slice::SLICE_MS;
use crate::lesson::luck::{GoalCheck, OrderMarks, RowMark, Standing, Variation, WholeRun};
use crate::lesson::scenario::Scenario;
use crate::lesson::slider::{Slider, Timing};
use crate::lesson::verdict::{Choice, ExerciseState, Verdict};

/// While the playground plays, the goal is tested again after this much simulated time.
const RECHECK_MS: Ms = 1_000;

pub(crate) struct Exercise {
    /// The lesson before any change.
    original: Rc<str>,
    /// The variations that have broken a choice. Later choices play under them.
    variations: Vec<Rc<Variation>>,
    attempt: Attempt,
    /// The unchanged run, until it has told whether the lesson lacks a guarantee.
    original_run: Option<WholeRun>,
    lacks_guarantee: Option<bool>,
}

/// One changed source.
struct Attempt {
    choice: Option<Choice>,
    /// False if the source has come from the editor or a link.
    is_switched: bool,
    /// The source without the variations, and the one that is played.
    plain: Rc<str>,
    played: Rc<str>,
    /// For a position of the slider, the run that is judged in place of the player's.
    whole: Option<WholeRun>,
    check: Option<GoalCheck>,
    /// The run of `plain`, if the played one has missed the goal under a variation.
    plain_run: Option<WholeRun>,
    /// The state at rest, and the event and time that it describes.
    judged: Option<((u32, Ms), ExerciseState)>,
}

impl Attempt {
    fn new(choice: Option<Choice>, plain: Rc<str>, played: Rc<str>) -> Self {
        let is_slid = matches!(choice, Some(Choice::Slider(_)));
        Self {
            whole: if is_slid { WholeRun::of(&played) } else { None },
            choice,
            is_switched: choice.is_some(),
            plain,
            played,
            check: None,
            plain_run: None,
            judged: None,
        }
    }
}

impl Exercise {
    pub(crate) fn new(original: Rc<str>) -> Self {
        Self {
            attempt: Attempt::new(None, Rc::clone(&original), Rc::clone(&original)),
            original,
            variations: Vec::new(),
            original_run: None,
            lacks_guarantee: None,
        }
    }

    pub(crate) fn original(&self) -> &Rc<str> {
        &self.original
    }

    /// Whether the exercise has made the open scenario.
    pub(crate) fn has_made(&self, scenario: &Scenario) -> bool {
        let attempt = &self.attempt;
        let is_own = attempt.choice.is_some() || attempt.plain != attempt.played;
        is_own && attempt.played == scenario.text
    }

    pub(crate) fn choice(&self) -> Option<Choice> {
        self.attempt.choice
    }

    /// Returns the source to play for a choice.
    pub(crate) fn choose(&mut self, scenario: &Scenario, choice: Choice) -> Option<Rc<str>> {
        let plain: Rc<str> = self.source_of(scenario, choice)?.into();

        let mut played = Rc::clone(&plain);
        for variation in &self.variations {
            played = variation.apply(&played).map_or(played, Rc::from);
        }

        self.attempt = Attempt::new(Some(choice), plain, Rc::clone(&played));
        Some(played)
    }

    /// Returns the source to play for the variation that breaks the open attempt.
    pub(crate) fn vary(&mut self) -> Option<Rc<str>> {
        let attempt = &self.attempt;
        let (_, state) = attempt.judged.as_ref()?;
        let variation = state.verdict.offer()?;
        let played: Rc<str> = variation.apply(&attempt.played)?.into();

        self.variations.push(Rc::clone(variation));
        self.attempt = Attempt::new(attempt.choice, Rc::clone(&attempt.plain), Rc::clone(&played));
        Some(played)
    }

    /// Lets the next choice play without variations, as after the learner has left the exercise.
    pub(crate) fn forget_variations(&mut self) {
        self.variations.clear();
    }

    fn source_of(&self, scenario: &Scenario, choice: Choice) -> Option<String> {
        match choice {
            Choice::Solution => solution(&self.original),
            Choice::Option(index) => {
                let option = scenario.presentation().options().get(index)?;
                solution_with(&self.original, &option.replacement)
            }
            Choice::Slider(seconds) => solution_with(&self.original, &Slider::replacement(seconds)),
        }
    }

    /// Judges the player's run, for at most one time slice. Returns `None` if that was not enough.
    pub(crate) fn judge(&mut self, player: &Player) -> Option<ExerciseState> {
        let text = player.text();
        let is_slid = self.attempt.whole.is_some() && text == self.attempt.played;
        if text == self.original && !is_slid {
            return Some(ExerciseState::default());
        }
        if text != self.attempt.played {
            self.adopt(player, text);
        }

        let is_whole = self.attempt.whole.is_some();
        let is_at_rest =
            !player.is_playing() && !player.is_seeking() && player.diagram_ms().is_none();
        if !is_whole && !is_at_rest && !player.is_playground() {
            return Some(self.state(Verdict::Open, OrderMarks::default()));
        }

        let position = (player.data().session.event(), player.now());
        if let Some((judged, state)) = &self.attempt.judged {
            let is_recent = (judged.1..judged.1 + RECHECK_MS).contains(&position.1);
            if is_whole || *judged == position || !is_at_rest && is_recent {
                return Some(state.clone());
            }
        }

        let verdict = self.verdict(player)?;
        let marks = marks(player, &verdict);
        let state = self.state(verdict, marks);
        self.attempt.judged = Some((position, state.clone()));
        Some(state)
    }

    /// Starts on a source from the editor or a link, which may equal that of a choice.
    fn adopt(&mut self, player: &Player, text: Rc<str>) {
        let scenario = player.scenario();
        let options = (0..scenario.presentation().options().len()).map(Choice::Option);
        let timing = Slider::of(scenario).and_then(|_| Timing::of(&text));
        let position = timing.map(|timing| Choice::Slider((timing.invisible_ms / 1_000) as u32));
        let mut choices = [Choice::Solution].into_iter().chain(options).chain(position);

        let is_its_source = |choice: &Choice| {
            player.edited().is_none() && self.source_of(scenario, *choice).as_deref() == Some(&text)
        };
        let choice = choices.find(is_its_source);
        self.attempt =
            Attempt { is_switched: false, ..Attempt::new(choice, Rc::clone(&text), text) };
    }

    fn state(&self, verdict: Verdict, marks: OrderMarks) -> ExerciseState {
        let varied = self.variation().map(|last| (Rc::clone(last), Rc::clone(&self.attempt.plain)));
        let Attempt { choice, is_switched, .. } = self.attempt;
        ExerciseState { choice, is_switched, verdict, varied, marks }
    }

    /// Returns the latest variation that the open attempt plays under.
    fn variation(&self) -> Option<&Rc<Variation>> {
        self.variations.last().filter(|_| self.attempt.plain != self.attempt.played)
    }

    fn verdict(&mut self, player: &Player) -> Option<Verdict> {
        let slice = player.slice(SLICE_MS / 2.0);
        let is_late = &|| slice.is_over();
        let scenario = player.scenario();
        let run = player.data();

        let Attempt { whole, check, played, .. } = &mut self.attempt;
        let (session, now_ms) = match whole {
            Some(whole) => (whole.advance(is_late)?.session(), player.until_ms()),
            None => (&run.session, player.now()),
        };
        let has_ended = now_ms >= player.until_ms();
        let evidence = Evidence::of(session, now_ms, has_ended);
        if !scenario.program.goals.iter().all(|goal| achieved(goal, &evidence)) {
            return if has_ended { self.why_missed(is_late) } else { Some(Verdict::Open) };
        }

        let check = check.get_or_insert_with(|| GoalCheck::new(session, scenario, played));
        Some(match check.advance(is_late)?.clone() {
            Standing::Lucky(doubt) => Verdict::Lucky(doubt),
            Standing::Guaranteed if self.lacks_guarantee(is_late)? => Verdict::Guaranteed,
            Standing::Guaranteed | Standing::Sound => Verdict::Reached,
        })
    }

    fn why_missed(&mut self, is_late: &dyn Fn() -> bool) -> Option<Verdict> {
        let Some(variation) = self.variation().cloned() else { return Some(Verdict::Missed) };

        let attempt = &mut self.attempt;
        if attempt.plain_run.is_none() {
            attempt.plain_run = WholeRun::of(&attempt.plain);
        }
        let Some(plain) = &mut attempt.plain_run else { return Some(Verdict::Missed) };

        let is_broken = plain.advance(is_late)?.reaches_goals();
        Some(if is_broken { Verdict::Broken(variation) } else { Verdict::Missed })
    }

    /// Whether the unchanged lesson has no guarantee for the goal's order. Otherwise the exercise is
    /// about something that no guarantee covers.
    fn lacks_guarantee(&mut self, is_late: &dyn Fn() -> bool) -> Option<bool> {
        if self.lacks_guarantee.is_none() {
            if self.original_run.is_none() {
                self.original_run = WholeRun::of(&self.original);
            }
            let Some(run) = &mut self.original_run else { return Some(false) };

            self.lacks_guarantee = Some(run.advance(is_late)?.has_weak_link());
            self.original_run = None;
        }
        self.lacks_guarantee
    }
}

fn marks(player: &Player, verdict: &Verdict) -> OrderMarks {
    let of_links = || OrderMarks::of(&player.data().session).with_rows(RowMark::Plain);
    match verdict {
        Verdict::Lucky(doubt) if doubt.flaw.is_none() => OrderMarks::of_rows(RowMark::OtherDie),
        Verdict::Lucky(_) => of_links(),
        Verdict::Broken(variation) if matches!(**variation, Variation::Found(_)) => of_links(),
        Verdict::Broken(_) | Verdict::Missed => OrderMarks::of_rows(RowMark::Plain),
        Verdict::Open | Verdict::Reached | Verdict::Guaranteed => OrderMarks::default(),
    }
}
