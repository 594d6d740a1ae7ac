package io.reprise.broker.it.redelivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.fixture.EmbeddedFixture;
import io.reprise.broker.it.redelivery.HoldingProcess.ConsumerSpec;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the delivery counts after a client's process is killed. {@link CountingRulesTest} covers the other events. */
@Tag("system")
class KilledClientTest extends EmbeddedFixture {
    private static final int INDIVIDUAL = 101;

    @Test
    void killCountsTheReceivedMessageOnceAndThePrefetchedMessageNotAtAll() throws Exception {
        Map<Integer, String> expected = new LinkedHashMap<>();
        expected.put(Session.AUTO_ACKNOWLEDGE, "b:1");
        expected.put(Session.CLIENT_ACKNOWLEDGE, "a:2! b:1");
        expected.put(INDIVIDUAL, "a:2! b:1");
        expected.put(Session.SESSION_TRANSACTED, "a:2! b:1");
        List<ConsumerSpec> consumers = new ArrayList<>();
        for (int mode : expected.keySet()) {
            queue = queue(mode);
            put("a", "b");
            consumers.add(new ConsumerSpec(queue.getQueueName(), mode));
        }
        broker.close();

        HoldingProcess.runAndKill(database, consumers);

        broker = start();
        Map<Integer, String> remaining = new LinkedHashMap<>();
        for (int mode : expected.keySet()) {
            queue = queue(mode);
            remaining.put(mode, drainRemaining());
        }
        assertThat(remaining).isEqualTo(expected);
    }

    private static Queue queue(int mode) {
        return broker.createQueue("killed-" + mode);
    }
}
