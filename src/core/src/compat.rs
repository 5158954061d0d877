//! Paths and names of release 0.1.0 that have moved or been renamed, kept so that programs written
//! against it still compile. Workspace code does not use them.
#![allow(missing_docs, reason = "each item is documented where it is defined")]
#![allow(deprecated, reason = "deprecated items keep their released paths")]

pub mod agenda {
    pub use lockstep_sim::protocol::event::EventPriority as Place;
    pub use lockstep_sim::runtime::agenda::{Agenda, Entry};
}

pub mod allocate {
    pub use lockstep_sim::rules::allocate::{
        averagely, by_circle, by_machine_room, check, machine_room_nearby, AllocateError,
    };
}

pub mod broker {
    pub use lockstep_sim::nodes::broker::{
        corrected_min_offset, is_delete_hour, level_queue, next_delete_hour_ms, Broker,
        ConsumeQueue, DelayService, GetStatus, Half, HeldPull, LockAnswer, LockTable, Member,
        Members, Pull, QueueLock, Read, Segment, Store, TableEntry, RECORD_OVERHEAD_BYTES,
    };

    pub mod offsets {
        pub use lockstep_sim::nodes::broker::offsets::{
            answered_offset, check_reset_target, time_search, Beginning,
        };

        pub mod code {
            pub use lockstep_sim::nodes::broker::offsets::code::{
                CONSUMER_NOT_ONLINE, SUBSCRIPTION_GROUP_NOT_EXIST, SYSTEM_ERROR, TOPIC_NOT_EXIST,
            };
        }
    }

    pub mod pop {
        pub use lockstep_sim::base::ids::AttemptId;
        pub use lockstep_sim::nodes::broker::pop::{
            init_offset, AckNext, Block, Checkpoint, CheckpointKey, Checkpoints, Counts, Flight,
            FlightTable, IdleQueues, LockFreeWheel, OrderInfo, OrderInfoTable, OrderRules, PollKey,
            PollTable, PopState, RecordKey, Taken,
        };

        pub mod by_group {
            pub use lockstep_sim::nodes::broker::pop::group_blocking::{Flight, FlightTable, Walk};
        }

        pub mod order_info {
            pub use lockstep_sim::base::ids::AttemptId;
            pub use lockstep_sim::nodes::broker::pop::order_info::{
                AckNext, Block, Counts, OrderInfo, OrderInfoTable, OrderRules, RecordKey, Taken,
                CLEAN_SPAN_FROM_LAST_MS,
            };
        }

        pub mod polling {
            pub use lockstep_sim::nodes::broker::pop::long_polling::{PollKey, PollTable};
        }

        pub mod revive {
            pub use lockstep_sim::nodes::broker::pop::revive::{
                Checkpoint, CheckpointKey, Checkpoints, REWRITE_INTERVALS_S,
            };
        }

        pub mod wheel {
            pub use lockstep_sim::nodes::broker::pop::lock_free_timer::LockFreeWheel;
        }
    }

    pub mod read {
        pub use lockstep_sim::nodes::broker::read::{
            filter_entries, memory_bytes, status_by_range, Batch, GetStatus, Read,
        };
    }
}

pub mod check {
    pub use lockstep_sim::monitor::invariants::{
        second_call, Checks, Violation, ViolationKind as Broken,
    };
}

pub mod client {
    pub use lockstep_sim::nodes::consumer::classic::{
        Call, Client, Held, PoolTask, ProcessQueue, Round, Task, Thread,
    };
    pub use lockstep_sim::nodes::consumer::status::Status;
}

pub mod command {
    pub use lockstep_sim::base::listener::ListenerKind;
    pub use lockstep_sim::protocol::command::{
        Attempts, Command, FromWhere, GroupSetting, HandlerRule, Label, Load, MessageSpec, Refusal,
        ResetTarget, Selector, SendMode, Subscription, TransactionScript, Unfit, MAX_BODY_BYTES,
        MAX_TIME_MS,
    };
    pub use lockstep_sim::rules::message_type::TopicType;
}

pub mod connection {
    pub use lockstep_sim::runtime::connection::Connections;
}

pub mod deeds {
    pub use lockstep_view::actions::{
        available_actions as deeds, behind, machinery, next_of, ActionCategory as Sort,
        ActionTarget as On, AvailableAction as Deed, Delay, Draft, DraftError as Wrong, Field,
        MAX_AT_ONCE as MOST_AT_ONCE,
    };
}

pub mod delay {
    pub use lockstep_sim::rules::delay::{
        batch_refuses, correct_delay_offset, due_prefix, failed_put_wait_ms, level_to_queue,
        proxy_accepts_delivery_time, queue_to_level, recheck_at, timer_delivery_ms, timer_slot_ms,
        DelayTable, DelayTableError, TaskGrid, Timing, DEFAULT_DELAY_LEVELS, ILLEGAL_DELIVERY_TIME,
        MESSAGE_ILLEGAL,
    };
}

pub mod event {
    pub use lockstep_sim::protocol::event::{
        BrokerTimer, Cached, ClientTimer, Event, Packet, PacketKind, ProducerTimer, PullStatus,
        Refused, Rpc,
    };
}

pub mod explain {
    pub use lockstep_analysis::counterfactual::{
        attempt, gets_by_hand, verified_fixes as offers, verified_fixes_at as offers_at,
        with_change, Attempt, Change, Counterfactual, Effect, HORIZON_MS, MAX_BRANCH_EVENTS,
    };
    pub use lockstep_analysis::explain::{
        lies_at, lies_in, reason, resolve_later_subject as named_later, resolve_subject as named,
        waiting, why, why_not, About, Amount, Bound, Cause, Collateral, Constant, Counted,
        DiscardReason as Void, Doing, Explanation, GroupState, Headline, LevelState, LockState,
        Longer, Part, QueueState, Reason, Refusing, ResolveError as Unnamed, Rule, Run,
        SecondaryReason as Also, SkippedBy as PassedBy, TimerState, Undone, Value, ValueName,
        Wanted, WhyNot, WorkState, MAX_BEHIND as MOST_BEHIND,
    };
    pub use lockstep_analysis::index::FactIndex as Ledger;

    pub mod diagnose {
        pub use lockstep_analysis::counterfactual::Change;
        pub use lockstep_analysis::diagnose::{diagnose, Above, Finding, Held, Problem, Symptom};
    }

    pub mod violation {
        pub use lockstep_analysis::violation::{
            explain, violation_report as story, RootCause as Guilt, ViolationExplanation as Broke,
            ViolationReport as Story,
        };
    }
}

pub mod fact {
    pub use lockstep_sim::base::listener::Outcome;
    pub use lockstep_sim::protocol::fact::{
        BrokerStop, CloseCause, Decision, DeleteReason, DropReason, Fact, FactRecord, FilterSide,
        GrantKind, LeaveReason, LockMissing, PullPause, PullRefusal, RequestKind, ResetHow,
        RoundCause, RouteLoss, SendFailure, StopKind, StoredKind, TypeCheck,
    };
}

pub mod grpc {
    pub use lockstep_sim::nodes::consumer::grpc::{
        Closing, GrpcCall, GrpcClient, Lane, LaneState, ReceiveLoop,
    };
    pub use lockstep_sim::protocol::pop_packet::{
        AckCode, Act, Assignment, ConsumerSettings, Delivery, GrpcCode, Handle, InitMode,
        PopPacket, PopRequest, PopStatus, ReceiveRequest, SendRefusal,
    };
    pub use lockstep_sim::protocol::pop_timer::{GrpcTimer, PopTimer, ProxyTimer};
}

pub mod guarantee {
    pub use lockstep_analysis::guarantee::{
        of_check, verdicts, verdicts_at, Missing, Promise, Verdict,
    };
    pub use lockstep_sim::monitor::guarantee::Guarantee;
    pub use lockstep_sim::monitor::tracker::{
        Block, Breach, Duplicates, GuaranteeMonitor as Watch, MonitorView as Watched,
        MAX_BREACHES as MOST_BREACHES,
    };
}

pub mod hash {
    pub use lockstep_sim::base::hash::StableHasher;
}

pub mod ids {
    pub use lockstep_sim::base::ids::{
        BrokerId, ClientId, GroupId, MessageGroupId, MessageQueue, Ms, MsgId, Party, ProducerId,
        ProxyId, RecordId, TopicId,
    };
}

pub mod log {
    pub use lockstep_sim::base::chunked_log::ChunkedLog as Log;
}

pub mod message {
    pub use lockstep_sim::protocol::message::{IndexEntry, Message, Record};
}

pub mod model {
    pub use lockstep_sim::model::{
        Blocking, Constant, Model, NotSet, Version, CONSTANTS, CONSTANT_MAX, NEVER,
    };
}

pub mod name_server {
    pub use lockstep_sim::runtime::name_server::{parse_order_conf, NameServer, OrderConf, Route};
}

pub mod net {
    pub use lockstep_sim::runtime::net::{DropRule, Gone, Net};
}

pub mod order {
    pub use lockstep_sim::base::compact_sort::CompactSort as Order;
}

pub mod pop {
    pub use lockstep_sim::protocol::pop::{
        AckResult, ActKind, Backoff, Cache, GrpcKind, PopAttributes, PopCommand, PopFact,
        PopSetting, ProducerSetting, RenewalEnd, SimpleMode, Wake,
    };
    pub use lockstep_sim::protocol::pop_packet::{AckCode, GrpcCode};
}

pub mod process {
    pub use lockstep_sim::nodes::consumer::process::Process;
}

pub mod producer {
    pub use lockstep_sim::nodes::producer::{
        selected_index, throttled_wait_ms, KnownType, Plan, Producer, PublishInfo, Sending, Thread,
        Transaction,
    };
}

pub mod proxy {
    pub use lockstep_sim::nodes::proxy::{
        filter, Cached, Caches, Filtered, GroupConfig, Proxy, Registered, Route, TrackKey, Tracked,
    };
    pub use lockstep_sim::runtime::shared::type_of;

    pub mod validate {
        pub use lockstep_sim::nodes::proxy::validate::{
            check_change_invisible, check_delivery_time, check_message_group,
            check_receive_invisible, check_type, renew_extension_ms, sdk_conflict_text,
            type_conflict_text, type_name, TYPE_CONFLICT_REMOTING_CODE,
        };
        pub use lockstep_sim::rules::message_type::{accepted_types, message_type, Properties};
    }
}

pub mod retry {
    pub use lockstep_sim::rules::retry::{
        direct_result, limit_makes_dead_letters, max_attempts, max_reconsume_times, orderly_header,
        retry_topic_landing, retryable, send_back, suspend_ms, CustomizedRetryPolicy,
        ExponentialRetryPolicy, GroupRetryPolicy, Landing, PolicyKind, RetryPolicy, RetrySend,
        SendBack, MAX_RECONSUME_TIMES_DEFAULT,
    };
}

pub mod rng {
    pub use lockstep_sim::base::rng::{Stream, Streams};
}

pub mod routing {
    pub use lockstep_sim::rules::routing::{
        abs_hash, consistent_hash, grpc_route, hash_remainder, java_hash, modulo, moved, node_hash,
        node_queue, proxy_queue, proxy_routes_by_group, python_queue, rust_queue, select_by_hash,
        selected, sip_floor_mod, sip_hash24, throttled_wait_ms, Moved, Permission, RoundRobin,
        RouteEntry, Sdk, GUAVA_SIP_K0, GUAVA_SIP_K1, SELECTOR_THREW,
    };
}

pub(crate) mod scenario {
    pub use lockstep_scenario::{
        describe_fact as tell, print_command as say, print_commands as say_all,
        print_setting as say_setting, with_injected_commands as written, Diagnostic as Problem,
        DiagnosticKind as ProblemKind, Evaluation as Finding,
    };
}

pub mod search {
    pub use lockstep_sim::rules::offset_search::{offset_by_time, TimeSearch, ENTRIES_PER_FILE};
}

pub mod session {
    pub use lockstep_sim::session::{
        Injected, Session, MAX_EVENTS, MAX_SNAPSHOTS, SNAPSHOT_INTERVAL,
    };
}

pub mod shared {
    pub use lockstep_sim::protocol::event::Subscribed;
    pub use lockstep_sim::runtime::names::{
        Group, MessageGroup, Names, Topic, TopicUse, HALF_TOPIC, MAX_SERIES, MAX_TOPICS,
        SCHEDULE_TOPIC, TRANSACTION_CHECK_MAX_TOPIC, WHEEL_TOPIC,
    };
    pub use lockstep_sim::runtime::shared::Shared;
}

pub(crate) mod view {
    pub use lockstep_sim::world::subject::Subject;

    pub mod known {
        pub use lockstep_view::known_queues::known_queues;
    }

    pub mod log {
        pub use lockstep_sim::protocol::participants::{
            participants as named, Participants as Named,
        };
        pub use lockstep_view::log::*;
    }

    pub mod search {
        pub use lockstep_view::log_search::Search;
    }

    pub mod stage {
        pub use lockstep_view::stage::{StallCause as Stands, TokenLocation as Place, *};
    }
}

pub mod world {
    pub use lockstep_sim::world::World;
}
