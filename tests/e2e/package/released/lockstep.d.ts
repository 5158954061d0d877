// Results have the fields of the command line's JSON. Names and codes are stable, and later
// versions may add more. Times are milliseconds of simulation time.

/**
 * Compiles scenario source and returns its run, positioned before the first event.
 * Rejects with a {@link LockstepError} if the source has errors.
 */
export function load(source: string): Promise<Simulation>;

/** A run and a position in it. A call that throws a {@link LockstepError} changes neither. */
export interface Simulation {
  /** The scenario source, including the applied statements. */
  readonly source: string;
  /** Runs the next event. Returns `false` if none is left before the end of the run. */
  step(): boolean;
  /** Moves forward or back to a time, after all of its events. `Infinity` is the end of the run. */
  seek(atMs: number): void;
  /** Adds a statement without `at`, such as `c1 crashes`, at the current time and runs it. */
  apply(statement: string): void;
  /** Returns the state at the current position. */
  state(): State;
  /** Returns the facts up to the current position; with `afterEvent`, only those of later events. */
  facts(afterEvent?: number): Fact[];
  /** Checks the expectations against the whole run. The position does not change. */
  check(): CheckResult;
  /** Explains a subject such as `B2` or `lock q1` at the current time, optionally in one consumer group. */
  explain(subject: string, group?: string): ExplainResult;
  /** Returns the verdict and the figures of the whole run. The position does not change. */
  summary(): Summary;
  /** Lists the problems of the whole run. The position does not change. */
  diagnose(): Diagnosis;
  /** Releases the run's memory without waiting for garbage collection. */
  free(): void;
}

/** An error or a warning. Lines and columns start at 1 and count characters. */
export interface Issue {
  code: string;
  text: string;
  line: number | null;
  column: number | null;
  width: number | null;
}

/** The error of every call. Its code and position are those of the first entry in `errors`. */
export class LockstepError extends Error {
  private constructor();
  readonly code: string;
  readonly line: number | null;
  readonly column: number | null;
  readonly width: number | null;
  readonly errors: Issue[];
}

/** Something that happened. The other fields depend on the kind of fact. */
export interface Fact {
  at_ms: number;
  event: number;
  /** The kind, such as `MessageStored`. */
  fact: string;
  text: string;
  /** The slave that took part in the event. */
  slave?: string;
  /** The result of the event's send, unless it is `SEND_OK`. */
  send_status?: string;
  /** Whether the event's send timed out while its master was waiting for slaves. */
  awaited_slaves?: boolean;
  /** Whether the event is due to a lost disk. */
  disk_lost?: boolean;
  /** A message label, such as `A2`. */
  message?: string;
  topic?: string;
  queue?: number | null;
  offset?: number;
  consumer?: string;
  group?: string | null;
  [field: string]: string | number | boolean | null | undefined;
}

export interface State {
  at_ms: number;
  /** The end of the run. */
  until_ms: number;
  /** The number of the last event that has run; 0 before the first. */
  event: number;
  /** The readable queues of the declared topics. */
  queues: Queue[];
  /** Every consumer process that has started. A restarted consumer has several. */
  consumers: Consumer[];
  violations: Violation[];
}

export interface Queue {
  topic: string;
  broker: string;
  queue: number;
  min_offset: number;
  /** The offset of the next message to be stored. */
  max_offset: number;
  /** The broker's view of each consumer group that subscribes to the topic. */
  groups: {
    group: string;
    /** The committed offset; `null` if the broker has none. */
    offset: number | null;
    /** The consumer that holds an unexpired lock on the queue. */
    locked_by: string | null;
  }[];
}

export interface Consumer {
  consumer: string;
  consumer_id: number;
  group: string;
  status: 'running' | 'stopping' | 'hung' | 'stopped';
  /** The lag of a broadcasting consumer, which has its own offsets. */
  lag?: number;
}

export interface Violation {
  at_ms: number;
  violation: 'Order' | 'TwoOwners';
  text: string;
}

export interface CheckResult {
  passed: boolean;
  /** The number of expectations. */
  expectations: number;
  /** The number of events in the run. */
  events: number;
  failures: Failure[];
  warnings: Issue[];
}

export interface Failure {
  code: 'expectation-failed' | 'statement-rejected' | 'not-tested';
  /** For `not-tested`, the code of the warning that gives the reason. */
  warning?: string;
  line: number;
  statement: string;
  /** What happened instead. */
  text: string;
  evidence: Fact[];
}

export interface Summary {
  /** The verdict, in one sentence. */
  text: string;
  /** The end of the run. */
  until_ms: number;
  sent: number;
  failed_sends: number;
  /** Messages that a broker stored although their send reported a failure. */
  unconfirmed_sends: number;
  /** Delayed messages that became available too early, and too late. */
  early: number;
  late: number;
  /** Messages that got the opposite result to their local transaction. */
  mismatched_transactions: number;
  /** Whether the run got far enough for the absence of symptoms to mean that all is well. */
  conclusive: boolean;
  /** The sums of the counts, and the maxima of the other figures, over all groups. */
  total: Figures;
  /** One entry for each consumer group, or for each consumer of a broadcasting group. */
  groups: GroupSummary[];
}

/** The number of messages in each state. Every message that was passed to a producer is in one. */
export interface Account {
  processed: number;
  dead_lettered: number;
  lost: number;
  skipped: number;
  unfinished: number;
  failed_to_send: number;
  rolled_back: number;
  pending: number;
  filtered: number;
  /** In none of the other states, which is a fault in Lockstep. */
  unaccounted: number;
}

export interface Figures {
  account: Account;
  /** The lag that `mqadmin consumerProgress` would show at the end; `null` in broadcasting mode. */
  broker_lag: number | null;
  peak_broker_lag: number | null;
  /** Distinct messages that were processed successfully. */
  processed: number;
  /** Successful listener calls beyond the first for a message. */
  duplicates: number;
  /** Duplicates that followed a later message of their message group. */
  stale_duplicates: number;
  /** Repeats that an idempotent listener ignored. */
  deduplicated: number;
  out_of_order: number;
  /** Messages that were unfinished when a later one was processed. Reports call them "out of order". */
  overtaken: number;
  /** Other messages that were unfinished when the call for a later one started. */
  overlapped: number;
  lost: number;
  dead_letters: number;
  /** Messages that are unfinished at the end of the run. */
  waiting: number;
  peak_lag: number;
  lag_growing: boolean;
  longest_stall_ms: number;
  /** Whether a stall was long enough to be a symptom. */
  stalled: boolean;
  /** `null` if no message was processed. */
  latency: { p50_ms: number; p95_ms: number; p99_ms: number; max_ms: number } | null;
  utilisation_percent: number | null;
}

export interface GroupSummary extends Figures {
  group: string;
  /** The consumer, if the group is broadcasting. */
  consumer: string | null;
  peak_lag_at_ms: number;
  /** The lag over time, reduced to a few hundred points that include its peaks. */
  lag: [atMs: number, lag: number][];
}

export interface ExplainResult {
  at_ms: number;
  /** One entry for each matching subject and consumer group. */
  explanations: Explanation[];
}

export interface Explanation {
  subject: { kind: string; [field: string]: string | number | null };
  /** The name of the state, such as `Suspended`. */
  state: string;
  text: string;
  /** The message's symptoms that have a known cause. */
  notes: string[];
  /** Newest first. */
  causes: Fact[];
  /** The main rule is first. `source` is the RocketMQ class. */
  rules: { name: string; source: string; text: string }[];
  fixes: { text: string; effect: string; effect_at_ms: number | null }[];
  /** The remedies of the finding that concerns the subject, if there is one. */
  remedies: Remedy[];
}

export interface Diagnosis {
  findings: Finding[];
  symptoms: Symptom[];
  guarantees: Guarantee[];
  /** The order verdict of each consumer group. */
  order: Order[];
  /** Whether the run got far enough for the absence of findings to mean that all is well. */
  conclusive: boolean;
  /** Waits and circumstances that are no finding. */
  notes: string[];
  plan: Plan | null;
  /** Why the plan does not address the first finding, if it does not. */
  unaddressed: string | null;
  /** The same figures as `summary()` returns. */
  summary: Summary;
}

/** Whether the order of a consumer group is guaranteed, or kept by luck. */
export interface Order {
  group: string;
  verdict: 'broken' | 'guaranteed' | 'only-this-time' | 'not-guaranteed' | 'not-checked';
  text: string;
  /** The conditions of ordered messaging that fail. */
  conditions: { code: string; subject: string; text: string; remedy: string }[];
  /** A variation of the run that breaks the order of `earlier` and `later`. `source` is its whole scenario. */
  counterexample: { earlier: string; later: string; text: string; source: string } | null;
  /** The limits of a guarantee, nearest first. Only the command line fills in `source`. */
  limits: { code: 'call-time' | 'failures' | 'outage' | 'resize'; value: number | string; text: string; source: string | null }[];
  /** An earlier, identical consumer group, which has the counterexample. */
  same_as: string | null;
}

/** The smallest set of changes that was found to help, replayed together. */
export interface Plan {
  steps: { code: string; text: string; snippet: string | null; trade_off: string | null }[];
  effects: { kind: string; before: number; after: number }[];
  side_effects: { kind: string; before: number; after: number }[];
  /** The order verdicts with these changes; empty unless they reduce disorder. */
  order: Order[];
  /** The scenario with all of the changes. */
  source: string | null;
}

/** One kind of measured symptom, for one consumer group and finding. */
export interface Symptom {
  /** Such as `reordered`, `duplicated` or `stalled`. */
  kind: string;
  group: string | null;
  /** The number of affected messages. */
  count: number;
  /** The count in the unit of the summary: repeated calls, stalls, overlaps or messages. */
  total: number;
  /** An example, whose symptom began at `at_ms`. */
  message: string;
  at_ms: number;
  duration_ms: number | null;
  /** Whether the example is still waiting at the end of the run. */
  ongoing: boolean;
  text: string;
  /** The index of its entry in `findings`. */
  finding: number;
}

export interface Finding {
  /** The one consumer whose failures or slow calls bring it about. */
  consumer: string | null;
  symptom: string;
  /** The cause, such as `poison-message`. */
  code: string;
  title: string;
  text: string;
  /** Oldest first. */
  evidence: Fact[];
  advice: string | null;
  /** Changes to make in production, in the order in which to act. */
  remedies: Remedy[];
  /** The `change` of each remedy that has one. */
  fixes: string[];
  /** Changes that remove the incident from the scenario. They confirm the cause, but are no fixes. */
  checks: string[];
  still_out_of_order: [string, string] | null;
}

export interface Remedy {
  /** Such as `retry-limit`. */
  code: string;
  text: string;
  /** The lines to paste. */
  snippet: string | null;
  trade_off: string | null;
  /** The change to the scenario that was replayed. */
  change: string | null;
  effects: RemedyEffect[];
  /** The symptoms that the replay made worse. */
  side_effects: RemedyEffect[];
  recommended: boolean;
  /** Whether it adds loss, disorder, failed sends, dead letters of good messages or a backlog. */
  harmful: boolean;
}

/** The total of a symptom without and with a change; for `stalled`, the longest stall in ms. */
export interface RemedyEffect {
  kind: string;
  before: number;
  after: number;
}

export interface Guarantee {
  code: string;
  /** The consumer group; `null` for the send path. */
  group: string | null;
  guaranteed: boolean;
  violations: number;
  first_at_ms: number | null;
  text: string;
}
