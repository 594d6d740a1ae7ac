package io.reprise.broker.ra.inbound;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.topic.TopicName;
import java.util.Collections;
import java.util.Map;
import java.util.stream.IntStream;

/** Fills a queue until the heap's limit or the VPN's reserve refuses it. */
final class FullQueue {
    private FullQueue() {}

    static TestSettings limitHeap(TestSettings settings) {
        return settings.withBacklogMemoryBytes(100_000);
    }

    /** @param limit {@code backlogMemory}, which needs {@link #limitHeap}, or {@code spoolReservePercent} */
    static void fill(VpnSpi vpn, AdministrationSpi administration, String queue, String limit) {
        boolean ofHeap = limit.equals("backlogMemory");
        if (!ofHeap) {
            administration.changeVpn(
                    administration.vpn().settings().with(Map.of("maxMsgSpoolUsage", 1, "spoolReservePercent", 10)), -1);
        }
        Message message = Message.to(TopicName.queueTopic(queue))
                .text("x".repeat(ofHeap ? 1 : 10_000))
                .build();
        WorkUnit unit = new WorkUnit().withPublishes(Collections.nCopies(ofHeap ? 2_000 : 1, message));
        assertThatThrownBy(() ->
                        IntStream.range(0, 100).forEach(i -> vpn.commit(unit).orThrow()))
                .hasMessageContaining(limit);
    }
}
