package lockstep;

import java.util.List;
import java.util.regex.Pattern;
import org.apache.rocketmq.common.message.MessageQueue;

/** Promises about the settings of a consumer group. */
final class Groups {
    private static final int OLD_MESSAGES = 3;

    private Groups() {}

    /** Runs the script on a new group, and again after the group was given other settings. */
    static void configures(Fixture fixture, Script script, List<String> settings) throws Exception {
        fixture.run(script.pasted());
        requireSettings(fixture, settings);
        fixture.createGroup("-r 5 -d true");
        requireSettings(fixture, List.of("retryMaxTimes=5", "consumeBroadcastEnable=true"));
        fixture.run(script.pasted());
        requireSettings(fixture, settings);
    }

    /** The script creates the group, whose first consumer then processes only later messages. */
    static void startsAtEnd(Fixture fixture, Script script, List<String> settings) throws Exception {
        fixture.createTopic(2);
        fixture.send(OLD_MESSAGES);
        fixture.run(script.pasted());
        requireSettings(fixture, settings);
        fixture.send(1);
        fixture.listener.start();
        for (MessageQueue queue : fixture.queues()) {
            Resets.requireProcessed(fixture, queue, OLD_MESSAGES, OLD_MESSAGES, OLD_MESSAGES);
        }
    }

    /** Each setting is {@code name=value}, and may belong to the group or to its retry policy. */
    private static void requireSettings(Fixture fixture, List<String> settings) throws Exception {
        for (String broker : Servers.BROKERS.values()) {
            Object config = fixture.admin.getAllSubscriptionGroup(broker, Servers.REQUEST_TIMEOUT_MS)
                .getSubscriptionGroupTable().get(fixture.group);
            Job.require(config != null, "a broker does not have the group");
            String actual = config.toString().replace(" ", "");
            for (String setting : settings) {
                Job.require(Pattern.compile("\\b" + Pattern.quote(setting) + "[,}\\]]").matcher(actual).find(),
                    "the group lacks %s: %s", setting, actual);
            }
        }
    }
}
