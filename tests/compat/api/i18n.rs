//! Released API of `lockstep_i18n`.
//!
//! Frozen: generated from release 0.1.0. If this file does not compile, restore the item in the
//! library; do not edit the check.

use super::types::*;

module!(lockstep_i18n::cli);
sig!(CliText: fn(Locale) -> CliText);
implements!(CliText: Copy, Debug, Eq, Send, Sync);
sigs!(CliText: fn(CliText) -> &'static str =>
    empty no_such_file not_text explain_file explain_thing compare_files help
);
sig!(CliText::error: fn(CliText, &str) -> String);
sig!(CliText::no_command: fn(CliText, &str) -> String);
sig!(CliText::no_command_near: fn(CliText, &str, &str) -> String);
sig!(CliText::no_option: fn(CliText, &str, &str) -> String);
sig!(CliText::no_option_of: fn(CliText, &str, &str, &str) -> String);
sig!(CliText::needs_value: fn(CliText, &str) -> String);
sig!(CliText::needs_file: fn(CliText, &str) -> String);
sig!(CliText::one_file: fn(CliText, &str) -> String);
sig!(CliText::no_file: fn(CliText, &str) -> String);
sig!(CliText::languages: fn(CliText, &str) -> String);
sig!(CliText::time: fn(CliText, &str) -> String);
sig!(CliText::variants: fn(CliText, &str, &str) -> String);
sig!(CliText::changes_nothing: fn(CliText, &str, &str) -> String);
sig!(CliText::cannot_read: fn(CliText, &str, &str) -> String);
sig!(CliText::cannot_write: fn(CliText, &str, &str) -> String);
sig!(CliText::at_place: fn(CliText, &str, u32, u32, &str) -> String);
sig!(CliText::one_mistake: fn(CliText, &str) -> String);
sig!(CliText::mistakes: fn(CliText, &str, usize) -> String);
sig!(CliText::not_canonical: fn(CliText, &str, usize) -> String);
sig!(CliText::formatted: fn(CliText, &str) -> String);
sig!(CliText::expected: fn(CliText, &str) -> String);
sig!(CliText::refused: fn(CliText, &str) -> String);
sig!(CliText::happened: fn(CliText, &str) -> String);
sig!(CliText::good: fn(CliText, &str, &str, u32) -> String);
sig!(CliText::failed: fn(CliText, &str, usize, &str) -> String);
sig!(CliText::line: fn(CliText, u32, &str) -> String);
sig!(CliText::refused_line: fn(CliText, &str, &str) -> String);
sig!(CliText::cut_short: fn(CliText, &str, &str, &str, &str) -> String);
sig!(CliText::long_heading: fn(CliText, &str, u32, usize, usize, &str) -> String);
sig!(CliText::broken: fn(CliText, &str) -> String);
sig!(CliText::expectations: fn(CliText, usize) -> String);
module!(lockstep_i18n::compare);
sig!(CompareText: fn(Locale) -> CompareText);
implements!(CompareText: Copy, Debug, Eq, Send, Sync);
sigs!(CompareText: fn(CompareText) -> &'static str =>
    title first second open open_menu close what_differs what_differs_at_end message order
    nothing_differs_at_end nothing_differs first_divergence go_there never_part looking not_stored
    before tried takes_place of_second close_menu both both_back with_before own_text one_of choose
    nothing_to_vary concurrent orderly blocks_queue blocks_message_group documents damaged not_now
);
sig!(CompareText::run: fn(CompareText, usize, &str) -> String);
sig!(CompareText::repaired: fn(CompareText, &str) -> String);
sig!(CompareText::text_before: fn(CompareText, &str) -> String);
sig!(CompareText::text_now: fn(CompareText, &str) -> String);
sig!(CompareText::model: fn(CompareText, &str) -> String);
sig!(CompareText::at: fn(CompareText, &str) -> String);
sig!(CompareText::side: fn(CompareText, usize, &str) -> String);
sig!(CompareText::later: fn(CompareText, &str, &str) -> String);
sig!(CompareText::earlier: fn(CompareText, &str, &str) -> String);
sig!(CompareText::not_at_all: fn(CompareText, &str) -> String);
sig!(CompareText::not_started: fn(CompareText, &str, &str) -> String);
sig!(CompareText::next: fn(CompareText, &str, &str) -> String);
sig!(CompareText::scheduled: fn(CompareText, &str) -> String);
sig!(CompareText::not_sent: fn(CompareText, &str) -> String);
sig!(CompareText::waiting: fn(CompareText, &str) -> String);
sig!(CompareText::in_hand: fn(CompareText, &str, &str) -> String);
sig!(CompareText::in_two_hands: fn(CompareText, &str, &str, &str) -> String);
sig!(CompareText::retrying: fn(CompareText, &str) -> String);
sig!(CompareText::done: fn(CompareText, &str) -> String);
sig!(CompareText::dead: fn(CompareText, &str) -> String);
sig!(CompareText::gone: fn(CompareText, &str) -> String);
sig!(CompareText::attempts: fn(CompareText, &str, u32) -> String);
sig!(CompareText::in_queue: fn(CompareText, &str, &str) -> String);
sig!(CompareText::no_group: fn(CompareText, &str) -> String);
sig!(CompareText::more: fn(CompareText, usize) -> String);
sig!(CompareText::same: fn(CompareText, usize) -> String);
sig!(CompareText::in_group: fn(CompareText, &str, &str) -> String);
sig!(CompareText::name: fn(CompareText, CompareSide) -> &'static str);
sig!(CompareText::variant: fn(CompareText, Variant) -> String);
all_fields!(['a] Contrast<'a> { compared: &'a Comparison, locale: Locale });
implements!(['a] Contrast<'a>: Copy);
sig!(['i] <Contrast<'i>>::did: fn(&Contrast<'i>, &Divergence, CompareSide) -> String);
sig!(['i] <Contrast<'i>>::why: fn(&Contrast<'i>, &Divergence, CompareSide) -> Option<String>);
sig!(['i] <Contrast<'i>>::standing: fn(&Contrast<'i>, CompareSide, &Difference) -> String);
sig!(['i] <Contrast<'i>>::message: fn(&Contrast<'i>, &Difference) -> String);
sig!(['i] <Contrast<'i>>::order: fn(&Contrast<'i>, CompareSide, &OrderRow) -> String);
module!(lockstep_i18n::deed);
sig!(DeedText: fn(Locale) -> DeedText);
implements!(DeedText: Copy, Debug, Eq, Send, Sync);
sigs!(DeedText: fn(DeedText) -> &'static str =>
    send send_short send_form play_on fault fault_short act what_to to_what nothing mend faults
    change close producer topic series count tag key delay delay_hint optional decision commits
    rolls_back stays_open line nobody no_series goes_to in_turn of_load taken no_word no_delay
    take_back taken_back dismiss zoomed
);
sig!(DeedText::take_back_what: fn(DeedText, &str) -> String);
sig!(DeedText::level: fn(DeedText, u8) -> String);
sig!(DeedText::title: fn(DeedText, &str) -> String);
sig!(DeedText::unknown: fn(DeedText, &str) -> String);
sig!(DeedText::number: fn(DeedText, u32) -> String);
sig!(DeedText::done: fn(DeedText, &str, &str) -> String);
sig!(DeedText::refused: fn(DeedText, &str, &str) -> String);
sig!(DeedText::send_next: fn(DeedText, &str) -> String);
sig!(DeedText::send_transaction: fn(DeedText, &str) -> String);
sig!(DeedText::kill: fn(DeedText, &str) -> String);
sig!(DeedText::vanish: fn(DeedText, &str) -> String);
sig!(DeedText::hang: fn(DeedText, &str) -> String);
sig!(DeedText::stop: fn(DeedText, &str) -> String);
sig!(DeedText::resume: fn(DeedText, &str) -> String);
sig!(DeedText::start: fn(DeedText, &str) -> String);
sig!(DeedText::add: fn(DeedText, &str, &str) -> String);
sig!(DeedText::fails: fn(DeedText, &str) -> String);
sig!(DeedText::succeeds: fn(DeedText, &str) -> String);
sig!(DeedText::takes: fn(DeedText, &str, &str) -> String);
sig!(DeedText::all_take: fn(DeedText, &str, &str) -> String);
sig!(DeedText::cut: fn(DeedText, &str, &str) -> String);
sig!(DeedText::heal: fn(DeedText, &str, &str) -> String);
sig!(DeedText::lose: fn(DeedText, &str, &str, &str) -> String);
sig!(DeedText::power: fn(DeedText, &str) -> String);
sig!(DeedText::disk: fn(DeedText, &str, u8) -> String);
sig!(DeedText::disk_free: fn(DeedText, &str, u8) -> String);
sig!(DeedText::ahead: fn(DeedText, &str, &str) -> String);
sig!(DeedText::right: fn(DeedText, &str) -> String);
sig!(DeedText::refuse: fn(DeedText, &str, &str, &str) -> String);
sig!(DeedText::serve: fn(DeedText, &str, &str) -> String);
sig!(DeedText::queues: fn(DeedText, &str, u16) -> String);
sig!(DeedText::latest: fn(DeedText, &str, &str) -> String);
sig!(DeedText::offset: fn(DeedText, &str, &str, &str) -> String);
sig!(DeedText::pause: fn(DeedText, &str) -> String);
sig!(DeedText::receive: fn(DeedText, &str, u32) -> String);
sig!(DeedText::ack: fn(DeedText, &str, &str) -> String);
sig!(DeedText::ack_all: fn(DeedText, &str) -> String);
sig!(DeedText::hide: fn(DeedText, &str, &str, &str) -> String);
sig!(DeedText::wrong: fn(DeedText, Wrong, &str) -> String);
sig!(DeedText::field: fn(DeedText, Field) -> &'static str);
module!(lockstep_i18n::explain);
sig!(BrokenText: fn(Locale) -> BrokenText);
implements!(BrokenText: Copy, Debug, Eq, Send, Sync);
sigs!(BrokenText: fn(BrokenText) -> &'static str =>
    upwards two_met guilty would_keep nothing_keeps
);
sig!(BrokenText::order_handled: fn(BrokenText, &str, &str) -> String);
sig!(BrokenText::two_owners: fn(BrokenText, &str, &str, &str) -> String);
sig!(BrokenText::stored_behind: fn(BrokenText, &str, &str) -> String);
sig!(BrokenText::stored_apart: fn(BrokenText, &str, &str) -> String);
sig!(BrokenText::delivered_late: fn(BrokenText, &str, &str) -> String);
sig!(BrokenText::acknowledged_late: fn(BrokenText, &str, &str) -> String);
sig!(BrokenText::queue_order: fn(BrokenText, &str, &str) -> String);
sig!(BrokenText::lost: fn(BrokenText, &str, &str) -> String);
sig!(BrokenText::attempts: fn(BrokenText, &str, &str) -> String);
sig!(ChangeText: fn(Locale) -> ChangeText);
implements!(ChangeText: Copy, Debug, Eq, Send, Sync);
sigs!(ChangeText: fn(ChangeText) -> &'static str =>
    blocking_group blocking_queue then and_then attempt none carry_out price_auto_commit price_order
    never
);
sig!(ChangeText::line: fn(ChangeText, &str) -> String);
sig!(ChangeText::now: fn(ChangeText, &str, &str) -> String);
sig!(ChangeText::release: fn(ChangeText, &str) -> String);
sig!(ChangeText::succeeds: fn(ChangeText, &str) -> String);
sig!(ChangeText::takes: fn(ChangeText, &str, &str) -> String);
sig!(ChangeText::takes_no_time: fn(ChangeText, &str) -> String);
sig!(ChangeText::since: fn(ChangeText, &str, &str, &str) -> String);
sig!(ChangeText::instead: fn(ChangeText, &str, &str) -> String);
sig!(ChangeText::without: fn(ChangeText, &str) -> String);
sig!(ChangeText::handled: fn(ChangeText, &str, &str, &str) -> String);
sig!(ChangeText::received: fn(ChangeText, &str, &str, &str) -> String);
sig!(ChangeText::finished: fn(ChangeText, &str, &str, &str) -> String);
sig!(ChangeText::sent_back: fn(ChangeText, &str, &str, &str) -> String);
sig!(ChangeText::stored: fn(ChangeText, &str, &str) -> String);
sig!(ChangeText::applied: fn(ChangeText, &str) -> String);
sig!(ChangeText::kept: fn(ChangeText, &str, &str) -> String);
sig!(ChangeText::price_reset: fn(ChangeText, &str) -> String);
sig!(ChangeText::price_limit: fn(ChangeText, &str) -> String);
sig!(ChangeText::price_stop: fn(ChangeText, &str) -> String);
sig!(ChangeText::otherwise: fn(ChangeText, &str) -> String);
sig!(SymptomText: fn(Locale) -> SymptomText);
implements!(SymptomText: Copy, Debug, Eq, Send, Sync);
sigs!(SymptomText: fn(SymptomText) -> &'static str =>
    falls_behind out_of_order handled_out_of_order passed wait two_owners not_delivered reset_lost
    again refused command stands
);
sig!(GuaranteeText: fn(Locale) -> GuaranteeText);
implements!(GuaranteeText: Copy, Debug, Eq, Send, Sync);
sigs!(GuaranteeText: fn(GuaranteeText) -> &'static str =>
    order_stored order_delivered order_handled order_acknowledged queue_order one_owner nothing_lost
    at_least_once progress attempts kept not_stored not_delivered not_handled not_acknowledged
    no_queue_order two_owners something_lost not_once no_progress too_many_attempts queue_block
    sync_flush room retention
);
sig!(GuaranteeText::broken: fn(GuaranteeText, u32) -> String);
sig!(GuaranteeText::not_promised: fn(GuaranteeText, &str) -> String);
sig!(GuaranteeText::not_promised_broken: fn(GuaranteeText, u32, &str) -> String);
sig!(GuaranteeText::duplicates: fn(GuaranteeText, u32, u32, u32, u32) -> String);
sig!(GuaranteeText::longest: fn(GuaranteeText, &str, &str, &str) -> String);
sig!(GuaranteeText::longest_by: fn(GuaranteeText, &str, &str, &str, &str) -> String);
sig!(GuaranteeText::first: fn(GuaranteeText, &str, &str) -> String);
sig!(GuaranteeText::orderly_listener: fn(GuaranteeText, &str) -> String);
sig!(GuaranteeText::orderly_group: fn(GuaranteeText, &str) -> String);
sig!(GuaranteeText::keyed_selector: fn(GuaranteeText, &str) -> String);
sig!(GuaranteeText::sync_sends: fn(GuaranteeText, &str) -> String);
sig!(GuaranteeText::one_producer: fn(GuaranteeText, &str) -> String);
sig!(GuaranteeText::one_thread: fn(GuaranteeText, &str) -> String);
sig!(GuaranteeText::one_message: fn(GuaranteeText, &str) -> String);
sig!(GuaranteeText::fixed_queues: fn(GuaranteeText, &str) -> String);
sig!(GuaranteeText::finer_group: fn(GuaranteeText, &str) -> String);
sig!(GuaranteeText::no_delay: fn(GuaranteeText, &str) -> String);
sig!(GuaranteeText::no_reset: fn(GuaranteeText, &str) -> String);
sig!(GuaranteeText::retry_max_times: fn(GuaranteeText, &str) -> String);
sig!(GuaranteeText::retry_limit: fn(GuaranteeText, &str) -> String);
sig!(GuaranteeText::await_termination: fn(GuaranteeText, &str) -> String);
sig!(GuaranteeText::same_subscriptions: fn(GuaranteeText, &str) -> String);
sig!(GuaranteeText::retry_queues: fn(GuaranteeText, &str) -> String);
sig!(GuaranteeText::no_accelerator: fn(GuaranteeText, &str) -> String);
same!(['a] Quoted<'a>, &'a dyn Fn(u32) -> Option<Quote>);
sig!(lockstep_i18n::explain::unnamed: fn(Locale, &Unnamed) -> String);
sig!(PageText: fn(Locale) -> PageText);
implements!(PageText: Copy, Debug, Eq, Send, Sync);
sigs!(PageText: fn(PageText) -> &'static str =>
    healthy evidence repair words
);
sig!(PageText::since: fn(PageText, &str) -> String);
sig!(PageText::leaves: fn(PageText, &str, &str) -> String);
sig!(PageText::in_group: fn(PageText, &str, &str) -> String);
sig!(PageText::nothing: fn(PageText, &str) -> String);
sig!(PageText::nearest: fn(PageText, &str, &str) -> String);
sig!(PageText::later: fn(PageText, &str, &str) -> String);
sig!(PageText::unsent: fn(PageText, &str, &str, &str) -> String);
sig!(PageText::no_thread: fn(PageText, &str, &str, u32) -> String);
sig!(PageText::no_level: fn(PageText, &str, u32) -> String);
sig!(PageText::no_command: fn(PageText, &str, u32) -> String);
sig!(PageText::unasked: fn(PageText, &str, &str) -> String);
sig!(PageText::no_group: fn(PageText, &str) -> String);
sig!(PageText::sourced: fn(PageText, &str, &str) -> String);
sig!(PageText::labelled: fn(PageText, &str, &str) -> String);
sig!(PageText::colon: fn(PageText, &str) -> String);
sig!(RuleText: fn(Locale) -> RuleText);
implements!(RuleText: Copy, Debug, Eq, Send, Sync);
sigs!(RuleText: fn(RuleText) -> &'static str =>
    send_in_turn local_transaction store_first send_attempts selector_sends async_sends grpc_sends
    message_type one_kind disk_full half_message level_table delay_level timer_wheel flush retention
    read_queues subscription tag_filter start_offset pop_start_offset offset_correction reset
    pending_reset legacy_reset consumed limit_goes_round attempts retry_queues members registration
    proxy_route receive_filter first_round allocation lease silent_member client_lock standing
    grpc_standing grpc_stop network broker_runs proxy_runs pull_idle hand_over pause flow_control
    request_again answer_awaited pull receive poll threads one_thread queue_mutex one_at_a_time
    auto_commit suspend group_suspend send_back any_order invisible ordered_pop group_pop fifo_lane
    retry_policy acknowledge revive simple_asks simple_loop assignment routing serial_sends refusal
    on off unlimited nothing heading_rule heading_values heading_because heading_moves
    heading_collateral
);
sig!(RuleText::hours: fn(RuleText, i64) -> String);
sig!(RuleText::percent: fn(RuleText, i64) -> String);
module!(lockstep_i18n::glossary);
sig!(GlossaryText: fn(Locale) -> GlossaryText);
implements!(GlossaryText: Copy, Debug, Eq, Send, Sync);
sig!(GlossaryText::all: fn(GlossaryText) -> &'static str);
sig!(GlossaryText::here: fn(GlossaryText) -> &'static str);
sig!(GlossaryText::taught: fn(GlossaryText, &str, &str) -> String);
variants!(Shape { Initialised, Ready, InFlight, Invisible, Retry, Blocked, Scheduled, Acknowledged, Dead });
implements!(Shape: Copy, Debug, Eq, Send, Sync);
some_fields!(GlossaryTerm { lesson: (usize, usize), shape: Option<Shape> });
implements!(GlossaryTerm: Debug, Eq, Send, Sync);
sig!(GlossaryTerm::id: fn(&GlossaryTerm) -> String);
sig!(GlossaryTerm::name: fn(&GlossaryTerm, Locale) -> &'static str);
sig!(GlossaryTerm::told: fn(&GlossaryTerm, Locale) -> &'static str);
variants!(['a] Piece<'a> { Plain(&'a str), Code(&'a str), Term(&'a str, &'static GlossaryTerm) });
implements!(['a] Piece<'a>: Copy, Debug, PartialEq, Send, Sync);
sig!(lockstep_i18n::glossary::pieces: fn(Locale, &str) -> Vec<Piece<'_>>);
constant!(lockstep_i18n::glossary::TERMS: &[GlossaryTerm]);
module!(lockstep_i18n::shell);
sig!(Shell: fn(Locale) -> Shell);
implements!(Shell: Copy, Debug, Eq, Send, Sync);
sigs!(Shell: fn(Shell) -> &'static str =>
    home scenario choose_scenario guarantees order_kept one_owner nothing_lost at_least_once
    stored_open order_open owner_open loss_open order_told owner_told loss_told open_told
    all_guarantees until_now to_the_broker share present present_hint leave_present more language
    to_dark to_light help panel open_panel close_panel beats stage timeline skip previous_beat
    next_beat skip_question answer_it link_copied drag_panel drag_timeline failed failed_hint
    damaged_link text_elsewhere link_with_mistakes dismiss reload
);
sig!(Shell::question_waits: fn(Shell, &str) -> String);
sig!(Shell::group_turns: fn(Shell, &str) -> String);
sig!(Shell::no_lesson: fn(Shell, &str) -> String);
sig!(Shell::cut_short: fn(Shell, &str) -> String);
sig!(Shell::file_too_large: fn(Shell, u32) -> String);
sig!(Shell::hold: fn(Shell, usize) -> String);
sig!(Shell::order_broken: fn(Shell, &str) -> String);
sig!(Shell::owner_broken: fn(Shell, &str) -> String);
sig!(Shell::lost: fn(Shell, u32) -> String);
sig!(Shell::once_again: fn(Shell, u32) -> String);
sig!(Shell::waits: fn(Shell, &str) -> String);
sig!(Shell::stand_still: fn(Shell, usize) -> String);
sig!(Shell::handled_before: fn(Shell, &str, &str) -> String);
sig!(Shell::two_at_once: fn(Shell, &str, &str, &str) -> String);
sig!(Shell::beat_of: fn(Shell, usize, usize) -> String);
module!(lockstep_i18n::stage);
sig!(StageText: fn(Locale) -> StageText);
implements!(StageText: Copy, Debug, Eq, Send, Sync);
sigs!(StageText: fn(StageText) -> &'static str =>
    picture arrows as_list legend producers routing broker lock block choose_group down all_deleted
    read_only write_only wheel half_messages push simple pop_fifo pop_unordered orderly concurrent
    handling_before in_again_before ack_again_before ack_again_after acking changing giving_up
    no_free_thread in_hand invisible invisible_before handle_over not_held_back backing_off
    asking_again no_receive waits receive_waits consumers nothing_stored retry_queue lease_before
    handling left_before left_after in_before in_after suspended again_after relock_before
    relock_after renews trusts trusts_no_more cut_off hanging gone idle idle_short not_pulled
    not_pulled_brief not_committed not_committed_short not_committed_brief waits_lock_brief
    no_thread_brief leaving_brief no_queue_brief waits_lock no_thread leaving paused still no_queue
    nobody one_thread_serial one_thread_async nothing_planned after_answer no_group hash_ring_short
    round_robin delay_levels nothing_scheduled next_due next_due_after put_back empty_topic
    dead_letters initialised ready in_flight its_slot waiting_for_retry blocked stored_word
    scheduled acknowledged dead_letter send_refused passed_over next_to_read next_to_write
    waiting_word stands_still now lag_word owned_by_nobody owner_gone no_owner
);
sig!(StageText::messages: fn(StageText, &str) -> String);
sig!(StageText::sent: fn(StageText, &str) -> String);
sig!(StageText::failed: fn(StageText, &str) -> String);
sig!(StageText::lag: fn(StageText, &str) -> String);
sig!(StageText::cached: fn(StageText, &str, &str) -> String);
sig!(StageText::cached_in_all: fn(StageText, &str) -> String);
sig!(StageText::unacknowledged_count: fn(StageText, &str) -> String);
sig!(StageText::attempt: fn(StageText, u32) -> String);
sig!(StageText::joined: fn(StageText, &str, &str) -> String);
sig!(StageText::held_back_by: fn(StageText, &str, &str) -> String);
sig!(StageText::first_stored: fn(StageText, &str) -> String);
sig!(StageText::reset_waits: fn(StageText, &str) -> String);
sig!(StageText::other_at: fn(StageText, char, &str) -> String);
sig!(StageText::other_reads: fn(StageText, char, &str) -> String);
sig!(StageText::of_group: fn(StageText, &str) -> String);
sig!(StageText::invisible_until: fn(StageText, &str) -> String);
sig!(StageText::polls: fn(StageText, u32) -> String);
sig!(StageText::reset: fn(StageText, &str) -> String);
sig!(StageText::again_before: fn(StageText, &str) -> String);
sig!(StageText::again: fn(StageText, &str) -> String);
sig!(StageText::to_come: fn(StageText, &str) -> String);
sig!(StageText::load_before: fn(StageText, &str) -> String);
sig!(StageText::handled_by: fn(StageText, &str, &str) -> String);
sig!(StageText::held_levels: fn(StageText, &str) -> String);
sig!(StageText::next_due_before: fn(StageText, &str) -> String);
sig!(StageText::threads_serial: fn(StageText, usize) -> String);
sig!(StageText::threads_async: fn(StageText, usize) -> String);
sig!(StageText::consistent: fn(StageText, &str, u32, &str) -> String);
sig!(StageText::fixed: fn(StageText, &str) -> String);
sig!(StageText::on_time: fn(StageText, &str) -> String);
sig!(StageText::half: fn(StageText, u32) -> String);
sig!(StageText::stored: fn(StageText, &str) -> String);
sig!(StageText::waiting: fn(StageText, &str) -> String);
sig!(StageText::tray_limit: fn(StageText, u32) -> String);
sig!(StageText::hash_ring: fn(StageText, u32) -> String);
sig!(StageText::hash_mod: fn(StageText, u32) -> String);
sig!(StageText::owned_by: fn(StageText, &str) -> String);
sig!(StageText::owned_by_gone: fn(StageText, &str) -> String);
sig!(StageText::read_by: fn(StageText, &str) -> String);
sig!(StageText::offsets: fn(StageText, &str, &str, &str) -> String);
sig!(StageText::retry_count: fn(StageText, u32) -> String);
sig!(StageText::retrying: fn(StageText, &str) -> String);
sig!(StageText::backs_off: fn(StageText, &str) -> String);
sig!(StageText::unacknowledged: fn(StageText, &str) -> String);
sig!(StageText::suspended_by: fn(StageText, &str) -> String);
sig!(StageText::group: fn(StageText, &GroupView) -> String);
sig!(StageText::group_kind: fn(StageText, &GroupView) -> &'static str);
sig!(StageText::consumers_w: fn(StageText) -> f64);
sig!(StageText::kind: fn(StageText, StageConsumerKind) -> &'static str);
sig!(StageText::acting: fn(StageText, ActKind) -> &'static str);
sig!(StageText::doing: fn(StageText, HoldState) -> &'static str);
sig!(StageText::limits: fn(StageText, &LaneView) -> Option<&'static str>);
sig!(StageText::lane: fn(StageText, &LaneView) -> &str);
sig!(StageText::queues: fn(StageText, u32) -> String);
sig!(StageText::rule: fn(StageText, &StageView) -> String);
sig!(StageText::short_rule: fn(StageText, &StageView) -> String);
sig!(StageText::stands: fn(StageText, &Stands) -> String);
sig!(StageText::tray_unlimited: fn(StageText) -> [&'static str; 3]);
sig!(StageText::tray_elsewhere: fn(StageText, &str, u32, usize) -> String);
sig!(StageText::tray_empty: fn(StageText) -> [&'static str; 3]);
module!(lockstep_i18n::judged);
sig!(JudgedText: fn(Locale) -> JudgedText);
implements!(JudgedText: Copy, Debug, Eq, Send, Sync);
sigs!(JudgedText: fn(JudgedText) -> &'static str =>
    did_not never once one_message nobody grouped ungrouped not_broken
);
sig!(JudgedText::times: fn(JudgedText, u32) -> String);
sig!(JudgedText::messages: fn(JudgedText, u32) -> String);
sig!(JudgedText::sequence: fn(JudgedText, &str) -> String);
sig!(JudgedText::sequence_more: fn(JudgedText, &str, usize) -> String);
sig!(JudgedText::owners: fn(JudgedText, &str) -> String);
sig!(JudgedText::offset: fn(JudgedText, &str) -> String);
sig!(JudgedText::order_broken: fn(JudgedText, &str, &str, &str) -> String);
sig!(JudgedText::two_owners: fn(JudgedText, &str, &str, &str) -> String);
sig!(lockstep_i18n::judged::instead: fn(&Speaker<'_>, &Instead, usize, &[Violation]) -> Option<String>);
sig!(lockstep_i18n::judged::violation: fn(&Speaker<'_>, &Violation) -> String);
sig!(lockstep_i18n::judged::broken: fn(&Speaker<'_>, &Violation) -> String);
module!(lockstep_i18n::keys);
sig!(KeysText: fn(Locale) -> KeysText);
implements!(KeysText: Copy, Debug, Eq, Send, Sync);
sigs!(KeysText: fn(KeysText) -> &'static str =>
    title close note play step decision beat ends next_due beats bookmark bookmarks zoom tabs why
    group send fault menu take_back branch zoom_to legend present compare search next_problem
    run_text answer escape this
);
module!(lockstep_i18n::log);
sig!(LockstepI18NLogLog: fn(Locale) -> LockstepI18NLogLog);
implements!(LockstepI18NLogLog: Copy, Debug, Eq, Send, Sync);
sigs!(LockstepI18NLogLog: fn(LockstepI18NLogLog) -> &'static str =>
    title filter filter_hint kinds kind_send kind_delay kind_handle kind_retry kind_lock
    kind_rebalance kind_pull kind_client kind_fault routine about_selected nothing nothing_yet
    follow
);
sig!(LockstepI18NLogLog::lines: fn(LockstepI18NLogLog, &str, &str) -> String);
sig!(LockstepI18NLogLog::command_applied: fn(LockstepI18NLogLog, &str) -> String);
sig!(LockstepI18NLogLog::command_refused: fn(LockstepI18NLogLog, &str) -> String);
sig!(LockstepI18NLogLog::built: fn(LockstepI18NLogLog, &str, &str) -> String);
sig!(LockstepI18NLogLog::send_started: fn(LockstepI18NLogLog, &str, &str, &str) -> String);
sig!(LockstepI18NLogLog::send_again: fn(LockstepI18NLogLog, &str, &str, &str, u8) -> String);
sig!(LockstepI18NLogLog::send_completed: fn(LockstepI18NLogLog, &str, &str, &str) -> String);
sig!(LockstepI18NLogLog::send_failed: fn(LockstepI18NLogLog, &str, &str, &str) -> String);
sig!(LockstepI18NLogLog::stored: fn(LockstepI18NLogLog, &str, &str, u32) -> String);
sig!(LockstepI18NLogLog::stored_put_back: fn(LockstepI18NLogLog, &str, &str, u32) -> String);
sig!(LockstepI18NLogLog::stored_retry: fn(LockstepI18NLogLog, &str, &str, u32) -> String);
sig!(LockstepI18NLogLog::stored_dead: fn(LockstepI18NLogLog, &str, &str, u32) -> String);
sig!(LockstepI18NLogLog::scheduled_dead: fn(LockstepI18NLogLog, &str, &str, &str) -> String);
sig!(LockstepI18NLogLog::scheduled: fn(LockstepI18NLogLog, &str, &str, &str) -> String);
sig!(LockstepI18NLogLog::scheduled_wheel: fn(LockstepI18NLogLog, &str, &str) -> String);
sig!(LockstepI18NLogLog::put_back: fn(LockstepI18NLogLog, &str, &str) -> String);
sig!(LockstepI18NLogLog::put_back_wheel: fn(LockstepI18NLogLog, &str) -> String);
sig!(LockstepI18NLogLog::client_started: fn(LockstepI18NLogLog, &str) -> String);
sig!(LockstepI18NLogLog::client_clean: fn(LockstepI18NLogLog, &str) -> String);
sig!(LockstepI18NLogLog::client_closed: fn(LockstepI18NLogLog, &str) -> String);
sig!(LockstepI18NLogLog::client_crash: fn(LockstepI18NLogLog, &str) -> String);
sig!(LockstepI18NLogLog::client_silent: fn(LockstepI18NLogLog, &str) -> String);
sig!(LockstepI18NLogLog::client_hang: fn(LockstepI18NLogLog, &str) -> String);
sig!(LockstepI18NLogLog::client_resumed: fn(LockstepI18NLogLog, &str) -> String);
sig!(LockstepI18NLogLog::joined: fn(LockstepI18NLogLog, &str, &str) -> String);
sig!(LockstepI18NLogLog::left: fn(LockstepI18NLogLog, &str, &str, &str) -> String);
sig!(LockstepI18NLogLog::notified: fn(LockstepI18NLogLog, &str) -> String);
sig!(LockstepI18NLogLog::round_started: fn(LockstepI18NLogLog, &str, &str) -> String);
sig!(LockstepI18NLogLog::round_balanced: fn(LockstepI18NLogLog, &str) -> String);
sig!(LockstepI18NLogLog::round_unbalanced: fn(LockstepI18NLogLog, &str) -> String);
sig!(LockstepI18NLogLog::lock_free: fn(LockstepI18NLogLog, &str, &str) -> String);
sig!(LockstepI18NLogLog::lock_renewed: fn(LockstepI18NLogLog, &str, &str) -> String);
sig!(LockstepI18NLogLog::lock_expired: fn(LockstepI18NLogLog, &str, &str, &str) -> String);
sig!(LockstepI18NLogLog::lock_refused: fn(LockstepI18NLogLog, &str, &str, &str, &str) -> String);
sig!(LockstepI18NLogLog::lock_released: fn(LockstepI18NLogLog, &str, &str) -> String);
sig!(LockstepI18NLogLog::lock_missing: fn(LockstepI18NLogLog, &str, &str) -> String);
sig!(LockstepI18NLogLog::lock_stale: fn(LockstepI18NLogLog, &str, &str) -> String);
sig!(LockstepI18NLogLog::relock: fn(LockstepI18NLogLog, &str, &str, &str) -> String);
sig!(LockstepI18NLogLog::queue_added: fn(LockstepI18NLogLog, &str, &str, u32) -> String);
sig!(LockstepI18NLogLog::queue_dropped: fn(LockstepI18NLogLog, &str, &str, &str) -> String);
sig!(LockstepI18NLogLog::release_postponed: fn(LockstepI18NLogLog, &str, &str) -> String);
sig!(LockstepI18NLogLog::queue_removed: fn(LockstepI18NLogLog, &str, &str) -> String);
sig!(LockstepI18NLogLog::queue_forced: fn(LockstepI18NLogLog, &str, &str) -> String);
sig!(LockstepI18NLogLog::pulled_one: fn(LockstepI18NLogLog, &str, &str, u32) -> String);
sig!(LockstepI18NLogLog::pulled: fn(LockstepI18NLogLog, &str, &str, u32, u16) -> String);
sig!(LockstepI18NLogLog::pull_held: fn(LockstepI18NLogLog, &str, &str, u32) -> String);
sig!(LockstepI18NLogLog::pull_postponed: fn(LockstepI18NLogLog, &str, &str, &str) -> String);
sig!(LockstepI18NLogLog::offset_corrected: fn(LockstepI18NLogLog, &str, &str, u32, u32) -> String);
sig!(LockstepI18NLogLog::handling: fn(LockstepI18NLogLog, &str, &str, &str) -> String);
sig!(LockstepI18NLogLog::handling_again: fn(LockstepI18NLogLog, &str, &str, &str, u32) -> String);
sig!(LockstepI18NLogLog::handled: fn(LockstepI18NLogLog, &str, &str) -> String);
sig!(LockstepI18NLogLog::handled_code: fn(LockstepI18NLogLog, &str, &str, &str) -> String);
sig!(LockstepI18NLogLog::failed: fn(LockstepI18NLogLog, &str, &str, &str) -> String);
sig!(LockstepI18NLogLog::acknowledged: fn(LockstepI18NLogLog, &str, &str, &str) -> String);
sig!(LockstepI18NLogLog::discarded_closed: fn(LockstepI18NLogLog, &str, &str) -> String);
sig!(LockstepI18NLogLog::discarded: fn(LockstepI18NLogLog, &str, &str, &str) -> String);
sig!(LockstepI18NLogLog::suspended: fn(LockstepI18NLogLog, &str, &str, u32, &str) -> String);
sig!(LockstepI18NLogLog::suspended_first: fn(LockstepI18NLogLog, &str, &str, &str) -> String);
sig!(LockstepI18NLogLog::yielded: fn(LockstepI18NLogLog, &str, &str) -> String);
sig!(LockstepI18NLogLog::sent_back: fn(LockstepI18NLogLog, &str, &str, &str, u16) -> String);
sig!(LockstepI18NLogLog::send_back_failed: fn(LockstepI18NLogLog, &str, &str) -> String);
sig!(LockstepI18NLogLog::dead_lettered: fn(LockstepI18NLogLog, &str, &str) -> String);
sig!(LockstepI18NLogLog::committed: fn(LockstepI18NLogLog, &str, &str, u32) -> String);
sig!(LockstepI18NLogLog::packet_lost: fn(LockstepI18NLogLog, &str, &str) -> String);
sig!(LockstepI18NLogLog::failed_with_connection: fn(LockstepI18NLogLog, &str, &str) -> String);
sig!(LockstepI18NLogLog::closed_after: fn(LockstepI18NLogLog, &str, &str, &str) -> String);
sig!(LockstepI18NLogLog::closed_as_silent: fn(LockstepI18NLogLog, &str, &str) -> String);
sig!(LockstepI18NLogLog::timed_out: fn(LockstepI18NLogLog, &str, &str) -> String);
sig!(LogReason: fn(Locale) -> LogReason);
implements!(LogReason: Copy, Debug, Eq, Send, Sync);
sigs!(LogReason: fn(LogReason) -> &'static str =>
    selector_threw send_timed_out illegal_queue no_writable broker_unknown connection_failed
    disk_full group_with_delay timer_illegal unregistered closed silent broker_restart own_start
    period notification left_unbalanced offset_was_corrected reset_done resumed reallocated unrouted
    pull_idle offset_illegal shutdown unsubscribed cached_count cached_size span not_locked paused
    request_failed threw returned_null send lock pull query_offset max_offset members heartbeat
    unregister send_back settings assignment receive ack skipped_by_tool type_sdk type_proxy
    type_remoting unspecified broker half_an_hour anybody
);
sig!(LogReason::unknown: fn(LogReason, &str, &str) -> String);
sig!(LogReason::exists: fn(LogReason, &str) -> String);
sig!(LogReason::out_of_range: fn(LogReason, &str, i64, i64, i64) -> String);
sig!(LogReason::unfit_running: fn(LogReason, &str) -> String);
sig!(LogReason::unfit_not_running: fn(LogReason, &str) -> String);
sig!(LogReason::unfit_not_standing: fn(LogReason, &str) -> String);
sig!(LogReason::unfit_not_by_hand: fn(LogReason, &str) -> String);
sig!(LogReason::unfit_not_grpc: fn(LogReason, &str) -> String);
sig!(LogReason::unfit_classic: fn(LogReason, &str) -> String);
sig!(LogReason::unfit_up: fn(LogReason, &str) -> String);
sig!(LogReason::unfit_down: fn(LogReason, &str) -> String);
sig!(LogReason::bad_table: fn(LogReason, &str) -> String);
sig!(LogReason::nobody_to_pause: fn(LogReason, &str) -> String);
sig!(LogReason::no_topic: fn(LogReason, &str) -> String);
sig!(LogReason::broker_says: fn(LogReason, i32, &str) -> String);
sig!(LogReason::bad_conf: fn(LogReason, &str) -> String);
sig!(LogReason::not_held: fn(LogReason, &str, &str) -> String);
sig!(LogReason::type_conflict: fn(LogReason, &str, &str, &str) -> String);
sig!(LogReason::answered: fn(LogReason, &str) -> String);
sig!(LogReason::newer: fn(LogReason, &str, &str, &str) -> String);
sig!(LogReason::no_longer: fn(LogReason, &str, &str) -> String);
sig!(LogReason::limit: fn(LogReason, &str) -> String);
sig!(LogAction: fn(Locale) -> LogAction);
implements!(LogAction: Copy, Debug, Eq, Send, Sync);
sig!(LogAction::first_broker: fn(LogAction) -> &'static str);
sig!(LogAction::all_brokers: fn(LogAction) -> &'static str);
sig!(LogAction::no_answer: fn(LogAction) -> &'static str);
sig!(LogAction::create_topic: fn(LogAction, &str, u16) -> String);
sig!(LogAction::update_topic: fn(LogAction, &str, u16, u16) -> String);
sig!(LogAction::name_group: fn(LogAction, &str, &str) -> String);
sig!(LogAction::name_series: fn(LogAction, &str) -> String);
sig!(LogAction::create_group: fn(LogAction, &str, &str) -> String);
sig!(LogAction::set_group: fn(LogAction, &str, &str, &str) -> String);
sig!(LogAction::create_producer: fn(LogAction, &str) -> String);
sig!(LogAction::send: fn(LogAction, &str, &str) -> String);
sig!(LogAction::load: fn(LogAction, &str, &str, u32) -> String);
sig!(LogAction::start: fn(LogAction, &str, &str) -> String);
sig!(LogAction::stop: fn(LogAction, &str) -> String);
sig!(LogAction::crash: fn(LogAction, &str) -> String);
sig!(LogAction::vanish: fn(LogAction, &str) -> String);
sig!(LogAction::hang: fn(LogAction, &str) -> String);
sig!(LogAction::resume: fn(LogAction, &str) -> String);
sig!(LogAction::fails: fn(LogAction, &str) -> String);
sig!(LogAction::succeeds: fn(LogAction, &str) -> String);
sig!(LogAction::takes: fn(LogAction, &str, &str) -> String);
sig!(LogAction::cut: fn(LogAction, &str, &str) -> String);
sig!(LogAction::heal: fn(LogAction, &str, &str) -> String);
sig!(LogAction::latency: fn(LogAction, &str, &str, &str) -> String);
sig!(LogAction::delay_levels: fn(LogAction, &str) -> String);
sig!(LogAction::broker_clean: fn(LogAction, &str) -> String);
sig!(LogAction::broker_crash: fn(LogAction, &str) -> String);
sig!(LogAction::broker_power: fn(LogAction, &str) -> String);
sig!(LogAction::broker_start: fn(LogAction, &str) -> String);
sig!(LogAction::broker_added: fn(LogAction, &str) -> String);
sig!(LogAction::order_conf: fn(LogAction, &str, &str) -> String);
sig!(LogAction::no_order_conf: fn(LogAction, &str) -> String);
sig!(LogAction::reset: fn(LogAction, &str, &str, &str) -> String);
sig!(LogAction::unsubscribe: fn(LogAction, &str) -> String);
sig!(LogAction::subscribe: fn(LogAction, &str, &str) -> String);
sig!(LogAction::own_key: fn(LogAction, &str, &str) -> String);
sig!(LogAction::own_key_fails: fn(LogAction, &str, &str) -> String);
sig!(LogAction::transaction: fn(LogAction, &str, &str) -> String);
sig!(LogAction::drop_next: fn(LogAction, u32, &str, &str, &str) -> String);
sig!(LogAction::break_next: fn(LogAction, u32, &str, &str, &str) -> String);
sig!(LogAction::set_clock: fn(LogAction, &str, &str) -> String);
sig!(LogAction::disk: fn(LogAction, &str, u8) -> String);
sig!(LogAction::receive: fn(LogAction, &str, u32, &str) -> String);
sig!(LogAction::ack: fn(LogAction, &str, &str) -> String);
sig!(LogAction::ack_all: fn(LogAction, &str) -> String);
sig!(LogAction::change_invisible: fn(LogAction, &str, &str, &str) -> String);
sig!(LogAction::proxy_added: fn(LogAction, &str) -> String);
sig!(LogAction::use_proxy: fn(LogAction, &str, &str) -> String);
sig!(LogAction::proxy_up: fn(LogAction, &str) -> String);
sig!(LogAction::proxy_down: fn(LogAction, &str) -> String);
sig!(LogAction::fail_requests: fn(LogAction, &str, &str, &str) -> String);
sig!(LogAction::serve_requests: fn(LogAction, &str, &str) -> String);
sig!(LogAction::set_producer: fn(LogAction, &str, &str, &str) -> String);
sig!(LogAction::send_together: fn(LogAction, &str, &str) -> String);
sig!(LogAction::constant: fn(LogAction, &str, &str) -> String);
sig!(LogAction::pauses: fn(LogAction, &str) -> String);
sig!(LogAction::goes_on: fn(LogAction, &str) -> String);
sig!(LogAction::handles_in: fn(LogAction, &str, &str) -> String);
sig!(LogAction::handles_between: fn(LogAction, &str, &str, &str) -> String);
sig!(LogAction::reset_latest: fn(LogAction, &str, &str) -> String);
sig!(LogAction::takes_no_time: fn(LogAction, &str) -> String);
sig!(LogAction::more: fn(LogAction, &str, usize) -> String);
module!(lockstep_i18n::log_broker);
sig!(BrokerLog: fn(Locale) -> BrokerLog);
implements!(BrokerLog: Copy, Debug, Eq, Send, Sync);
sigs!(BrokerLog: fn(BrokerLog) -> &'static str =>
    offline connection silent subscription_missing subscription_not_latest queue_id expired
    disk_filling disk_full
);
sig!(BrokerLog::started: fn(BrokerLog, &str) -> String);
sig!(BrokerLog::stopped_clean: fn(BrokerLog, &str) -> String);
sig!(BrokerLog::stopped_crash: fn(BrokerLog, &str) -> String);
sig!(BrokerLog::stopped_power: fn(BrokerLog, &str) -> String);
sig!(BrokerLog::registered: fn(BrokerLog, &str) -> String);
sig!(BrokerLog::unregistered: fn(BrokerLog, &str, &str) -> String);
sig!(BrokerLog::route_changed: fn(BrokerLog, &str, &str, u16) -> String);
sig!(BrokerLog::clock_ahead: fn(BrokerLog, &str, &str) -> String);
sig!(BrokerLog::clock_behind: fn(BrokerLog, &str, &str) -> String);
sig!(BrokerLog::clock_right: fn(BrokerLog, &str) -> String);
sig!(BrokerLog::subscriptions: fn(BrokerLog, &str, &str, &str, u8, u8) -> String);
sig!(BrokerLog::pull_refused: fn(BrokerLog, &str, &str, &str) -> String);
sig!(BrokerLog::filtered_broker: fn(BrokerLog, &str, &str, u32, u16) -> String);
sig!(BrokerLog::filtered_client: fn(BrokerLog, &str, &str, u32, u16) -> String);
sig!(BrokerLog::reset_pending: fn(BrokerLog, &str, &str, u32) -> String);
sig!(BrokerLog::reset_sent: fn(BrokerLog, &str, &str, u32) -> String);
sig!(BrokerLog::reset_written: fn(BrokerLog, &str, &str, u32) -> String);
sig!(BrokerLog::reset_taken: fn(BrokerLog, &str, &str, u32) -> String);
sig!(BrokerLog::update_ignored: fn(BrokerLog, &str, &str, u32) -> String);
sig!(BrokerLog::reset_received: fn(BrokerLog, &str, &str, &str) -> String);
sig!(BrokerLog::deleted: fn(BrokerLog, &str, &str, u32) -> String);
sig!(BrokerLog::lost: fn(BrokerLog, &str, &str, u32) -> String);
sig!(BrokerLog::segment: fn(BrokerLog, &str, u32, &str) -> String);
sig!(BrokerLog::min_raised: fn(BrokerLog, &str, u32) -> String);
sig!(BrokerLog::stored_committed: fn(BrokerLog, &str, &str, u32) -> String);
sig!(BrokerLog::prepared: fn(BrokerLog, &str, &str) -> String);
sig!(BrokerLog::transaction_commit: fn(BrokerLog, &str) -> String);
sig!(BrokerLog::transaction_rollback: fn(BrokerLog, &str) -> String);
sig!(BrokerLog::transaction_unknown: fn(BrokerLog, &str) -> String);
sig!(BrokerLog::transaction_checked: fn(BrokerLog, &str, u8) -> String);
sig!(BrokerLog::wheel_gave_up: fn(BrokerLog, &str, &str) -> String);
sig!(BrokerLog::transaction_given_up: fn(BrokerLog, &str) -> String);
sig!(BrokerLog::sent_nowhere: fn(BrokerLog, &str, &str) -> String);
sig!(BrokerLog::consume_timed_out: fn(BrokerLog, &str, &str, &str) -> String);
module!(lockstep_i18n::log_pop);
sig!(PopLog: fn(Locale) -> PopLog);
implements!(PopLog: Copy, Debug, Eq, Send, Sync);
sigs!(PopLog: fn(PopLog) -> &'static str =>
    no_answer arrival acked lock_free chain expiry too_long client_gone renew_failed
);
sig!(PopLog::endpoint: fn(PopLog, &str, &str, &str) -> String);
sig!(PopLog::endpoint_again: fn(PopLog, &str, &str, &str, u8) -> String);
sig!(PopLog::send_attempt_failed: fn(PopLog, &str, &str, u8, &str, &str) -> String);
sig!(PopLog::registered: fn(PopLog, &str, &str) -> String);
sig!(PopLog::dropped_silent: fn(PopLog, &str, &str) -> String);
sig!(PopLog::dropped: fn(PopLog, &str, &str) -> String);
sig!(PopLog::stale_route: fn(PopLog, &str, &str) -> String);
sig!(PopLog::stale_broker: fn(PopLog, &str, &str) -> String);
sig!(PopLog::broker_unknown: fn(PopLog, &str, &str, &str, &str) -> String);
sig!(PopLog::transaction_unknown: fn(PopLog, &str, &str) -> String);
sig!(PopLog::stale_type: fn(PopLog, &str, &str) -> String);
sig!(PopLog::stale_group: fn(PopLog, &str, &str) -> String);
sig!(PopLog::popped: fn(PopLog, &str, &str, &str, &str) -> String);
sig!(PopLog::popped_again: fn(PopLog, &str, &str, &str, u16, &str) -> String);
sig!(PopLog::blocked: fn(PopLog, &str, &str, u32, &str) -> String);
sig!(PopLog::parked: fn(PopLog, &str, &str, &str) -> String);
sig!(PopLog::parked_all: fn(PopLog, &str, &str) -> String);
sig!(PopLog::woken_all: fn(PopLog, &str, &str) -> String);
sig!(PopLog::woken: fn(PopLog, &str, &str, &str) -> String);
sig!(PopLog::ack_next: fn(PopLog, &str, &str, &str, u32) -> String);
sig!(PopLog::ack_nothing: fn(PopLog, &str, &str, &str) -> String);
sig!(PopLog::ack_below: fn(PopLog, &str, &str, &str) -> String);
sig!(PopLog::ack_noted: fn(PopLog, &str, &str, &str) -> String);
sig!(PopLog::ack_illegal: fn(PopLog, &str, &str, &str) -> String);
sig!(PopLog::ack_unwritten: fn(PopLog, &str, &str) -> String);
sig!(PopLog::ack_unreadable: fn(PopLog, &str, &str) -> String);
sig!(PopLog::ack_no_message: fn(PopLog, &str, &str) -> String);
sig!(PopLog::invisible: fn(PopLog, &str, &str, &str) -> String);
sig!(PopLog::offset_chosen: fn(PopLog, &str, &str, u32) -> String);
sig!(PopLog::revived: fn(PopLog, &str, &str, &str) -> String);
sig!(PopLog::order_saved: fn(PopLog, &str) -> String);
sig!(PopLog::received: fn(PopLog, &str, &str, &str) -> String);
sig!(PopLog::received_again: fn(PopLog, &str, &str, &str, u16) -> String);
sig!(PopLog::received_nothing: fn(PopLog, &str) -> String);
sig!(PopLog::receive_failed: fn(PopLog, &str, &str) -> String);
sig!(PopLog::renewed: fn(PopLog, &str, &str, &str, u16, &str) -> String);
sig!(PopLog::renewal_ended: fn(PopLog, &str, &str, &str, &str) -> String);
sig!(PopLog::handle_expired: fn(PopLog, &str, &str, &str) -> String);
sig!(PopLog::act_ack: fn(PopLog, &str) -> String);
sig!(PopLog::act_change: fn(PopLog, &str) -> String);
sig!(PopLog::act_dead: fn(PopLog, &str) -> String);
sig!(PopLog::act_failed: fn(PopLog, &str, &str, &str) -> String);
sig!(PopLog::act_again: fn(PopLog, &str, &str, &str, &str) -> String);
sig!(PopLog::attempt_failed_hidden: fn(PopLog, &str, &str, u16, &str) -> String);
sig!(PopLog::attempt_failed: fn(PopLog, &str, &str, u16, &str) -> String);
sig!(PopLog::forwarded: fn(PopLog, &str, &str, u16) -> String);
sig!(PopLog::dead_on_receive: fn(PopLog, &str, &str, &str, u16) -> String);
sig!(PopLog::filtered: fn(PopLog, &str, &str, &str) -> String);
module!(lockstep_i18n::panel);
sig!(PanelText: fn(Locale) -> PanelText);
implements!(PanelText: Copy, Debug, Eq, Send, Sync);
sigs!(PanelText: fn(PanelText) -> &'static str =>
    tabs lesson why inspect log charts scenario minutes beats predict let_it_run from_the_beginning
    go_there choose_hint to right passed to_asked begin_again play_to_see see_why answer_again goals
    goal_before goal_done goal_open nothing_selected select_hint why_hint asked_in watch begin
    in_short by_group twist twist_answer repaired back_to_broken read_on next_lesson own_text
    clear_selection recent show_in_log before_change change_nothing back_to_lesson change_text
    goal_by_change goal_reached run_to_see after_question
);
sig!(PanelText::lesson_minutes: fn(PanelText, u32) -> String);
sig!(PanelText::wrong: fn(PanelText, &str, &str) -> String);
sig!(PanelText::asked_at: fn(PanelText, &str) -> String);
sig!(PanelText::hint: fn(PanelText, usize, usize) -> String);
sig!(PanelText::beat: fn(PanelText, usize) -> String);
sig!(PanelText::changed: fn(PanelText, &str) -> String);
sig!(PanelText::was: fn(PanelText, &str) -> String);
sig!(PanelText::hand_parts: fn(PanelText, &str) -> String);
sig!(PanelText::change_parts: fn(PanelText, &str) -> String);
sig!(PanelText::answer: fn(PanelText, usize) -> String);
sig!(EditorText: fn(Locale) -> EditorText);
implements!(EditorText: Copy, Debug, Eq, Send, Sync);
sigs!(EditorText: fn(EditorText) -> &'static str =>
    text run run_hint before before_hint reset reset_hint make_new new_hint open open_hint save
    save_hint format same changed told_lines last_good next_problem expectations no_expectations
    checks_it checked holds fails open_state was_so too_long
);
sig!(EditorText::place: fn(EditorText, u32, u32) -> String);
sig!(EditorText::problems: fn(EditorText, usize) -> String);
sig!(EditorText::use_fix: fn(EditorText, &str) -> String);
sig!(EditorText::add_fix: fn(EditorText, &str) -> String);
sig!(EditorText::hold: fn(EditorText, usize, usize) -> String);
sig!(EditorText::hold_changed: fn(EditorText, usize, usize, usize) -> String);
sig!(EditorText::line: fn(EditorText, u32) -> String);
sig!(EditorText::lines: fn(EditorText, usize) -> String);
sig!(EditorText::of: fn(EditorText, usize, usize) -> String);
sig!(lockstep_i18n::panel::new_scenario: fn(Locale) -> &'static str);
sig!(lockstep_i18n::panel::one_problem: fn(Locale) -> &'static str);
module!(lockstep_i18n::picker);
sig!(PickerText: fn(Locale) -> PickerText);
implements!(PickerText: Copy, Debug, Eq, Send, Sync);
sigs!(PickerText: fn(PickerText) -> &'static str =>
    title find nothing playing begun done repaired make_new new_hint edit edit_hint
);
sig!(PickerText::lesson_of: fn(PickerText, usize, usize) -> String);
sig!(PickerText::run_of: fn(PickerText, &str) -> String);
sig!(PickerText::beats: fn(PickerText, usize) -> String);
sig!(PickerText::done_of: fn(PickerText, usize, usize) -> String);
sig!(PickerText::lessons_done: fn(PickerText, usize, usize) -> String);
sig!(PickerText::minutes: fn(PickerText, usize) -> String);
variants!(Chapter { Basics, Producing, Consuming, Locks, Failure, Pop, Delay, Offsets, Scaling, Beyond, More });
implements!(Chapter: Copy, Debug, Eq, Hash, Send, Sync);
sig!(Chapter::of: fn(usize) -> Chapter);
sig!(Chapter::name: fn(Chapter, Locale) -> &'static str);
module!(lockstep_i18n::problem);
sig!(ProblemText: fn(Locale) -> ProblemText);
implements!(ProblemText: Copy, Debug, Eq, Send, Sync);
sigs!(ProblemText: fn(ProblemText) -> &'static str =>
    ends_early unclosed_quote offset_of_no_queue bad_question goal_without_when comma line_end topic
    group producer consumer party series broker proxy
);
sig!(ProblemText::expected: fn(ProblemText, &str, &str) -> String);
sig!(ProblemText::cannot_stand: fn(ProblemText, &str) -> String);
sig!(ProblemText::about: fn(ProblemText, &str, &str, &str) -> String);
sig!(ProblemText::unknown_name: fn(ProblemText, &str, &str) -> String);
sig!(ProblemText::unknown_name_new: fn(ProblemText, &str, &str) -> String);
sig!(ProblemText::unknown_name_other: fn(ProblemText, &str, &str, &str) -> String);
sig!(ProblemText::verb_first: fn(ProblemText, &str) -> String);
sig!(ProblemText::verb_first_mended: fn(ProblemText, &str) -> String);
sig!(ProblemText::name_always_there: fn(ProblemText, &str) -> String);
sig!(ProblemText::name_taken: fn(ProblemText, &str, u32) -> String);
sig!(ProblemText::never_sent: fn(ProblemText, &str) -> String);
sig!(ProblemText::no_such_queue: fn(ProblemText, &str, u16, u16) -> String);
sig!(ProblemText::only_queue: fn(ProblemText, &str, u16) -> String);
sig!(ProblemText::queue_never_was: fn(ProblemText, &str, u16, u16) -> String);
sig!(ProblemText::only_queue_ever: fn(ProblemText, &str, u16) -> String);
sig!(ProblemText::there_is_none: fn(ProblemText, &str) -> String);
sig!(ProblemText::which_one: fn(ProblemText, usize, &str, &str) -> String);
sig!(ProblemText::twice: fn(ProblemText, &str, u32) -> String);
sig!(ProblemText::nothing_above: fn(ProblemText, &str) -> String);
sig!(ProblemText::answer_count: fn(ProblemText, usize, usize) -> String);
sig!(ProblemText::does_not_apply: fn(ProblemText, &str, &str) -> String);
sig!(ProblemText::too_early: fn(ProblemText, &str, &str) -> String);
sig!(ProblemText::never_or_range: fn(ProblemText, &str, i64) -> String);
sig!(ProblemText::range: fn(ProblemText, &str, i64, i64) -> String);
sig!(ProblemText::after_the_run: fn(ProblemText, &str) -> String);
sig!(ProblemText::control_character: fn(ProblemText, &str) -> String);
sig!(ProblemText::too_many_lines: fn(ProblemText, usize, usize) -> String);
sig!(ProblemText::line_too_long: fn(ProblemText, usize, usize) -> String);
sig!(ProblemText::missing_translation: fn(ProblemText, &str, &str) -> String);
sig!(ProblemText::did_you_mean: fn(ProblemText, &str, &str) -> String);
sig!(ProblemText::full_stop: fn(ProblemText, &str) -> String);
sig!(ProblemText::value: fn(ProblemText, &str, &str) -> String);
sig!(ProblemText::word: fn(ProblemText, &str) -> String);
sig!(ProblemText::more: fn(ProblemText, &str, usize) -> String);
sig!(ProblemText::last_of: fn(ProblemText, &str, &str) -> String);
sig!(lockstep_i18n::problem::sentence: fn(Locale, &ScenarioProblem) -> String);
module!(lockstep_i18n::sentence);
all_fields!(['a] Speaker<'a> { world: &'a World, locale: Locale });
implements!(['a] Speaker<'a>: Copy);
sig!(['i] <Speaker<'i>>::story_title: fn(&Speaker<'i>, &Story) -> String);
sig!(['i] <Speaker<'i>>::story: fn(&Speaker<'i>, &Story) -> String);
sig!(['i] <Speaker<'i>>::change: fn(&Speaker<'i>, &Change, &[(Ms, Command)]) -> String);
sig!(['i] <Speaker<'i>>::change_of: fn(&Speaker<'i>, &Change, &[(Ms, Command)], Quoted<'_>) -> String);
sig!(['i] <Speaker<'i>>::effect: fn(&Speaker<'i>, &Counterfactual, &Attempt) -> String);
sig!(['i] <Speaker<'i>>::symptom: fn(&Speaker<'i>, Symptom) -> &'static str);
sig!(['i] <Speaker<'i>>::guilt: fn(&Speaker<'i>, &Guilt) -> String);
sig!(['i] <Speaker<'i>>::problem: fn(&Speaker<'i>, &DiagnoseProblem) -> String);
sig!(['i] <Speaker<'i>>::finding: fn(&Speaker<'i>, &Session, &DiagnoseFinding) -> Vec<String>);
sig!(['i] <Speaker<'i>>::diagnosis: fn(&Speaker<'i>, &Session, &[DiagnoseFinding], Quoted<'_>) -> Vec<String>);
sig!(['i] <Speaker<'i>>::guarantee: fn(&Speaker<'i>, Guarantee) -> &'static str);
sig!(['i] <Speaker<'i>>::breach: fn(&Speaker<'i>, Guarantee) -> &'static str);
sig!(['i] <Speaker<'i>>::missing: fn(&Speaker<'i>, &Missing) -> String);
sig!(['i] <Speaker<'i>>::verdict: fn(&Speaker<'i>, &GuaranteeVerdict) -> String);
sig!(['i] <Speaker<'i>>::dated: fn(&Speaker<'i>, &Session, &FactRecord) -> String);
sig!(['i] <Speaker<'i>>::explanation: fn(&Speaker<'i>, &Session, &ExplainRun<'_>, &Explanation) -> Vec<String>);
sig!(['i] <Speaker<'i>>::explanation_of: fn(&Speaker<'i>, &Session, &ExplainRun<'_>, &Explanation, Quoted<'_>) -> Vec<String>);
sig!(['i] <Speaker<'i>>::reason_title: fn(&Speaker<'i>, MsgId, &ExplainReason) -> String);
sig!(['i] <Speaker<'i>>::reason: fn(&Speaker<'i>, Option<MsgId>, &ExplainReason) -> String);
sig!(['i] <Speaker<'i>>::rule: fn(&Speaker<'i>, ExplainRule) -> &'static str);
sig!(['i] <Speaker<'i>>::amount: fn(&Speaker<'i>, Amount) -> String);
sig!(['i] <Speaker<'i>>::value_name: fn(&Speaker<'i>, &Value) -> &'static str);
sig!(['i] <Speaker<'i>>::headline_title: fn(&Speaker<'i>, &Headline) -> String);
sig!(['i] <Speaker<'i>>::headline: fn(&Speaker<'i>, &Headline, Option<&Command>) -> String);
sig!(['i] <Speaker<'i>>::said: fn(&Speaker<'i>, &Explanation, Option<&Command>) -> String);
sig!(['i] <Speaker<'i>>::collateral: fn(&Speaker<'i>, &Collateral) -> Option<String>);
sig!(['i] <Speaker<'i>>::broker: for<'s> fn(&'s Speaker<'i>, BrokerId) -> &'s str);
sig!(['i] <Speaker<'i>>::topic: for<'s> fn(&'s Speaker<'i>, TopicId) -> &'s str);
sig!(['i] <Speaker<'i>>::command: fn(&Speaker<'i>, &Command) -> String);
sig!(['i] <Speaker<'i>>::refusal: fn(&Speaker<'i>, &Refusal) -> String);
sig!(['i] <Speaker<'i>>::deed: fn(&Speaker<'i>, &Command) -> String);
sig!(['i] <Speaker<'i>>::proxy: for<'s> fn(&'s Speaker<'i>, ProxyId) -> &'s str);
sig!(['i] <Speaker<'i>>::code: fn(&Speaker<'i>, Option<GrpcCode>) -> String);
sig!(['i] <Speaker<'i>>::msg: fn(&Speaker<'i>, MsgId) -> String);
sig!(['i] <Speaker<'i>>::queue: fn(&Speaker<'i>, MessageQueue) -> String);
sig!(['i] <Speaker<'i>>::client: for<'s> fn(&'s Speaker<'i>, ClientId) -> &'s str);
sig!(['i] <Speaker<'i>>::producer: for<'s> fn(&'s Speaker<'i>, ProducerId) -> &'s str);
sig!(['i] <Speaker<'i>>::group: for<'s> fn(&'s Speaker<'i>, GroupId) -> &'s str);
sig!(['i] <Speaker<'i>>::party: for<'s> fn(&'s Speaker<'i>, Party) -> &'s str);
sig!(['i] <Speaker<'i>>::fact: fn(&Speaker<'i>, &Fact, Option<&Command>) -> String);
sig!(lockstep_i18n::sentence::queue_name: fn(&Shared, MessageQueue) -> String);
module!(lockstep_i18n::timeline);
sig!(TransportText: fn(Locale) -> TransportText);
implements!(TransportText: Copy, Debug, Eq, Send, Sync);
sigs!(TransportText: fn(TransportText) -> &'static str =>
    label first play pause next_due step_by by_event by_decision by_beat speed stop_at
    stop_violation stop_beat stop_bookmark stop_selected stop_never clock back_event back_decision
    back_beat forward_event forward_decision forward_beat
);
sig!(TransportText::event: fn(TransportText, &str) -> String);
sig!(TransportText::times: fn(TransportText, &str) -> String);
sig!(TimelineText: fn(Locale) -> TimelineText);
implements!(TimelineText: Copy, Debug, Eq, Send, Sync);
sigs!(TimelineText: fn(TimelineText) -> &'static str =>
    label beats zoom zoom_in zoom_out no_owner no_rows broker_down broker_up nobody rows by_queue
    by_group by_consumer bookmark_now whole_run
);
sig!(TimelineText::lag: fn(TimelineText, &str) -> String);
sig!(TimelineText::value: fn(TimelineText, &str, &str) -> String);
sig!(TimelineText::beat: fn(TimelineText, usize, &str) -> String);
sig!(TimelineText::again: fn(TimelineText, &str) -> String);
sig!(TimelineText::due: fn(TimelineText, &str) -> String);
sig!(TimelineText::due_more: fn(TimelineText, &str, usize) -> String);
sig!(TimelineText::lock_of: fn(TimelineText, &str) -> String);
sig!(TimelineText::invisible: fn(TimelineText, &str) -> String);
sig!(TimelineText::relock: fn(TimelineText, &str) -> String);
sig!(TimelineText::starts: fn(TimelineText, &str) -> String);
sig!(TimelineText::stops: fn(TimelineText, &str) -> String);
sig!(TimelineText::crashes: fn(TimelineText, &str) -> String);
sig!(TimelineText::vanishes: fn(TimelineText, &str) -> String);
sig!(TimelineText::hangs: fn(TimelineText, &str) -> String);
sig!(TimelineText::resumes: fn(TimelineText, &str) -> String);
sig!(TimelineText::dead_letter: fn(TimelineText, &str) -> String);
sig!(TimelineText::queue_count: fn(TimelineText, &str, u16) -> String);
sig!(TimelineText::cut: fn(TimelineText, &str, &str) -> String);
sig!(TimelineText::heal: fn(TimelineText, &str, &str) -> String);
sig!(TimelineText::group_of_key: fn(TimelineText, &str, &str) -> String);
sig!(TimelineText::bookmark: fn(TimelineText, &str) -> String);
sig!(TimelineText::retry_row: fn(TimelineText, &str) -> String);
module!(lockstep_i18n::views);
sig!(ViewsText: fn(Locale) -> ViewsText);
implements!(ViewsText: Copy, Debug, Eq, Send, Sync);
sigs!(ViewsText: fn(ViewsText) -> &'static str =>
    views charts order routing narrow wide as_table as_chart queue why
);
sig!(ViewsText::table_of: fn(ViewsText, &str) -> String);
sig!(ViewsText::chart_of: fn(ViewsText, &str) -> String);
sig!(ViewsText::more: fn(ViewsText, &str) -> String);
sig!(ChartsText: fn(Locale) -> ChartsText);
implements!(ChartsText: Copy, Debug, Eq, Send, Sync);
sigs!(ChartsText: fn(ChartsText) -> &'static str =>
    nothing lag lag_note group_lag group_lag_note latency latency_note rate rate_note time load
    waiting waiting_note none_waits at group messages oldest stored handled stored_so_far
    handled_so_far handling suspended unowned idle max calls others hottest save_csv save_svg
    line_first line_second line_rest range whole_run cursor
);
sig!(ChartsText::last_minutes: fn(ChartsText, i64) -> String);
sig!(ChartsText::last_seconds: fn(ChartsText, i64) -> String);
sig!(ChartsText::stood: fn(ChartsText, &str) -> String);
sig!(ChartsText::time_note: fn(ChartsText, &str) -> String);
sig!(ChartsText::load_note: fn(ChartsText, &str) -> String);
sig!(ChartsText::hot: fn(ChartsText, &str, u32, &str) -> String);
sig!(ChartsText::at_instant: fn(ChartsText, &str) -> String);
sig!(ChartsText::waits: fn(ChartsText, &str, &str) -> String);
sig!(ChartsText::others_wait: fn(ChartsText, &str) -> String);
sig!(ChartsText::lag_alt: fn(ChartsText, &str, &str, &str) -> String);
sig!(ChartsText::group_lag_alt: fn(ChartsText, &str) -> String);
sig!(ChartsText::latency_alt: fn(ChartsText, &str, &str) -> String);
sig!(ChartsText::rate_alt: fn(ChartsText, &str, &str) -> String);
sig!(ChartsText::time_alt: fn(ChartsText, &str, &str) -> String);
sig!(ChartsText::load_alt: fn(ChartsText, &str, &str) -> String);
sig!(ChartsText::waiting_alt: fn(ChartsText, &str, &str) -> String);
sig!(OrderText: fn(Locale) -> OrderText);
implements!(OrderText: Copy, Debug, Eq, Send, Sync);
sigs!(OrderText: fn(OrderText) -> &'static str =>
    hint nothing sent stored delivered handled acknowledged sent_note stored_note delivered_note
    handled_note acknowledged_note kept none_broken not_promised broken message dead not_yet again
);
sig!(OrderText::overtook: fn(OrderText, &str, &str) -> String);
sig!(OrderText::too_early: fn(OrderText, &str, &str) -> String);
sig!(OrderText::stored_first: fn(OrderText, &str, &str) -> String);
sig!(OrderText::handled_first: fn(OrderText, &str, &str) -> String);
sig!(OrderText::counted_first: fn(OrderText, &str, &str) -> String);
sig!(OrderText::on: fn(OrderText, &str, &str, &str) -> String);
sig!(OrderText::messages: fn(OrderText, &str) -> String);
sig!(OrderText::attempts: fn(OrderText, &str, u32) -> String);
sig!(OrderText::repeated: fn(OrderText, u32) -> String);
sig!(OrderText::earlier: fn(OrderText, &str) -> String);
sig!(OrderText::later: fn(OrderText, &str) -> String);
sig!(OrderText::hidden: fn(OrderText, &str) -> String);
sig!(OrderText::alt: fn(OrderText, &str, &str) -> String);
sig!(OrderText::nth: fn(OrderText, u32) -> String);
sig!(RoutingText: fn(Locale) -> RoutingText);
implements!(RoutingText: Copy, Debug, Eq, Send, Sync);
sigs!(RoutingText: fn(RoutingText) -> &'static str =>
    title groups groups_hint of_run function by_hash abs_hash modulo round_robin proxy java node
    rust python cpp csharp queues then fewer more queues_before queues_after grow grow_hint copy
    copied copy_hint group value bits moves_bold nowhere platform load even share moving trap
    trap_note trap_legend n_queues every endpoint turn_note none agree
);
sig!(RoutingText::too_many: fn(RoutingText, u32) -> String);
sig!(RoutingText::bad_range: fn(RoutingText, u32, &str) -> String);
sig!(RoutingText::of: fn(RoutingText, u32) -> String);
sig!(RoutingText::change_of: fn(RoutingText, u32, u32) -> String);
sig!(RoutingText::change: fn(RoutingText, u32, u32) -> String);
sig!(RoutingText::count: fn(RoutingText, &str) -> String);
sig!(RoutingText::listed: fn(RoutingText, &str) -> String);
sig!(RoutingText::empty: fn(RoutingText, u32) -> String);
sig!(RoutingText::hot_of: fn(RoutingText, &str, u32) -> String);
sig!(RoutingText::per_cent: fn(RoutingText, &str) -> String);
sig!(RoutingText::thrown: fn(RoutingText, &str) -> String);
sig!(RoutingText::n_only: fn(RoutingText, u32) -> String);
sig!(RoutingText::who_moves: fn(RoutingText, u32, u32, u32, u32) -> String);
sig!(RoutingText::trap_text: fn(RoutingText, &str) -> String);
sig!(RoutingText::every_of: fn(RoutingText, &str) -> String);
sig!(RoutingText::disagree: fn(RoutingText, u32, &str) -> String);
sig!(RoutingText::row_alt: fn(RoutingText, u32, usize, u32, u32) -> String);
sig!(lockstep_i18n::settled: fn(String) -> String);
variants!(Locale { En, Zh });
implements!(Locale: Copy, Debug, Default, Eq, Hash, Send, Sync);
constant!(Locale::ALL: [Locale; 2]);
sig!(Locale::tag: fn(Locale) -> &'static str);
sig!(Locale::short: fn(Locale) -> &'static str);
sig!(Locale::of_tag: fn(&str) -> Locale);
sig!([T] Locale::pick: fn(Locale, T, T) -> T);
sig!(lockstep_i18n::number: fn(i64) -> String);
sig!(lockstep_i18n::clock: fn(i64) -> String);
sig!(lockstep_i18n::left: fn(i64) -> String);
sig!(lockstep_i18n::span: fn(i64) -> String);
sig!(lockstep_i18n::left_seconds: fn(i64) -> String);
use lockstep_i18n::catalogue as _;
