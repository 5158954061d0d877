//! `mqadmin` output, the broker's tables and `broker.conf`.

use super::*;

#[test]
fn progress_table_gives_brokers_queues_and_consumers() {
    let result = read(&[PROGRESS]);
    result.has_line(&["topic payments", "2 queues"]).has_line(&["group ledger reads payments"]);
    assert_eq!((result.count("add broker"), result.count("consumer ")), (1, 3));
    assert!(result.asks("ledger.listener"));
}

#[test]
fn table_whose_rows_do_not_add_up_gives_only_an_assumed_queue_count() {
    read(&[&PROGRESS.replace("Total: 25", "Total: 900")])
        .has_entry(Status::Missing, Some(9), "rows are missing")
        .has_entry(Status::Assumed, None, "2 read queues");
}

#[test]
fn queue_with_nearly_all_of_the_lag_is_named() {
    let table = |lags: [u32; 2]| {
        format!(
            "#Topic #Broker Name #QID #Broker Offset #Consumer Offset #Diff #LastTime\n\
             orders east 0 9000 0 {} N/A\norders east 1 9000 0 {} N/A\n",
            lags[0], lags[1]
        )
    };
    read(&[&table([1, 8_891])]).has_entry(Status::NotModelled, Some(3), "Queue 1 of east has 8891");

    for lags in [[4_000, 4_892], [0, 12]] {
        let result = read(&[&table(lags)]);
        assert!(!format!("{result:?}").contains("of that lag"), "{lags:?}");
    }
}

#[test]
fn topic_table_gives_only_the_topics_of_applications() {
    let result = read(&[TOPICS]);
    result.has_line(&["topic payments", "12 read", "10 write"]).has_line(&["group ledger"]);
    assert_eq!(result.count("topic "), 1);
}

#[test]
fn complete_fields_of_a_truncated_object_are_read() {
    read(&[GROUPS])
        .has_line(&["group tracking", "consume-message-orderly on", "retry-max-times 7"])
        .has_entry(Status::Missing, Some(1), "cut off");
}

#[test]
fn later_value_replaces_an_earlier_one_and_says_so() {
    read(&[COMMANDS, GROUPS]).has_line(&["retry-max-times 7"]).has_entry(
        Status::Ignored,
        Some(3),
        "retry-max-times 5",
    );
}

#[test]
fn broker_conf_is_read_as_the_broker_reads_it() {
    let result = read(&[BROKER_CONF]);
    result
        .has_line(&["set deleteWhen 03"])
        .has_line(&["set flushDiskType SYNC_FLUSH"])
        .has_line(&["delay-levels 2s 4s 6s 8s"])
        .has_entry(Status::Ignored, Some(5), "comment")
        .has_entry(Status::Assumed, Some(5), "`fileReservedTime` keeps its default, 72");
    let program = lockstep_scenario::load(result.scenario.as_deref().expect("a scenario"));
    let model = program.expect("a valid scenario").model;
    let values = ["timerMaxDelaySec", "fileReservedTime", "diskMaxUsedSpaceRatio"];
    assert_eq!(values.map(|name| model.constant(name)), [604_800_000, 72, 75].map(Some));
}

#[test]
fn slave_is_not_another_broker() {
    let brokers = |other: &str| read(&[BROKER_CONF, other]).count("add broker");
    assert_eq!(brokers("brokerName=east\nbrokerId=1\nbrokerRole=SLAVE\n"), 0);
    assert_eq!(brokers("brokerName=west\nbrokerId=0\n"), 1);
}

#[test]
fn slaves_and_replication_settings_are_read() {
    let master = "brokerName=west\nbrokerRole=SYNC_MASTER\ninSyncReplicas=2\n";
    let slave = "brokerName=west\nbrokerId=1\nbrokerRole=SLAVE\nslaveReadEnable=true\nflushDiskType=ASYNC_FLUSH\n";
    let result = read(&[BROKER_CONF, master, slave, slave]);
    result
        .has_line(&["add slave s1 of broker-2"])
        .has_line(&["set brokerRole SYNC_MASTER"])
        .has_line(&["set flushDiskType SYNC_FLUSH"])
        .has_line(&["set inSyncReplicas 2"])
        .has_line(&["set slaveReadEnable true"]);
    assert_eq!(result.count("add slave"), 1);
}
