package io.reprise.broker.it.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.it.EmbeddedBroker;
import io.reprise.broker.it.suite.BrokerDatabase;
import io.reprise.broker.it.suite.SharedDatabase;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;

/**
 * Lists the error codes and the metrics of the broker on the class path. Each series has its labels and their values, which include
 * the name of every alarm and event.
 */
final class BrokerNames {
    private BrokerNames() {}

    static Set<String> describe() throws IOException {
        Set<String> lines = new TreeSet<>();
        for (ErrorCode code : ErrorCode.values()) {
            lines.add("error %s: HTTP %d, SEMP %s %d, retryable %b"
                    .formatted(
                            code.slug(),
                            code.httpStatus(),
                            code.semp(),
                            code.semp().code(),
                            code.retryable()));
        }
        for (String line : scrape().lines().toList()) {
            if (line.startsWith("# TYPE ")) {
                lines.add(line.replace("# TYPE", "metric"));
            } else if (!line.startsWith("#")) {
                String series = line.substring(0, line.lastIndexOf(' '));
                lines.add("series " + series.replaceAll("\\b(version|commit)=\"[^\"]*\"", "$1"));
            }
        }
        return lines;
    }

    /** Some series exist only with a queue, with a replay log, or after a rejected message. */
    private static String scrape() throws IOException {
        BrokerDatabase database = BrokerDatabase.embedded(SharedDatabase.newSchema());
        try (EmbeddedBroker broker = EmbeddedBroker.start(database.url(), database.user(), database.password())) {
            broker.createQueue("orders");
            broker.administration().createReplayLog("log", ReplayLogSettings.DEFAULTS);
            Message rejected = Message.to(TopicName.queueTopic("missing")).build();
            broker.broker().vpn(Broker.DEFAULT_VPN).commit(WorkUnit.publishing(rejected));
            var out = new ByteArrayOutputStream();
            broker.broker().writeMetrics(out);
            return out.toString(UTF_8);
        }
    }
}
