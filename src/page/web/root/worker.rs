//! Entry point of the module in a worker.

use super::chunk;
use crate::playground::job::{Job, Report};
use crate::web::platform::worker::{EncodedJob, post, post_failure};

/// Minimum time between two progress messages, in ms.
const PROGRESS_MS: f64 = 100.0;

/// Starts the job that this worker was started with. Returns false in the page, which has none.
pub(crate) fn run_worker_job() -> bool {
    let Some(job) = EncodedJob::own() else { return false };
    wasm_bindgen_futures::spawn_local(async move {
        match chunk::load().await {
            Some(code) => (code.work)(&job),
            None => post_failure(),
        }
    });
    true
}

pub(super) fn work(job: &EncodedJob) {
    let Some(job) = job.decode::<Job>() else { return post_failure() };
    let mut posted_ms = 0.0;
    job.run(&mut |report| {
        if matches!(report, Report::Progress(..)) {
            let now_ms = js_sys::Date::now();
            if now_ms - posted_ms < PROGRESS_MS {
                return;
            }
            posted_ms = now_ms;
        }
        post(&report);
    });
}
