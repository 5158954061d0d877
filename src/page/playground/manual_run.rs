//! A run with its manual actions still injected. The hash counts scheduled commands, so the source with
//! these actions as lines gives the same events but another hash.

use std::rc::Rc;

use lockstep_sim::session::Session;

pub(crate) struct ManualRun {
    /// The source without the actions.
    pub source: Rc<str>,
    /// The source with them.
    pub text: Rc<str>,
    /// The run before its first event.
    pub session: Session,
}

impl ManualRun {
    pub(crate) fn of(source: Rc<str>, text: Rc<str>, run: &Session) -> Self {
        let session = Session::replay(
            run.seed(),
            run.model().clone(),
            run.journal().to_vec(),
            run.injected().to_vec(),
        );
        Self { source, text, session }
    }
}
