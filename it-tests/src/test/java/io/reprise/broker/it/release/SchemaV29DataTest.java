package io.reprise.broker.it.release;

import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class SchemaV29DataTest extends SchemaV27Checks {
    SchemaV29DataTest(String vpnName) {
        super(vpnName);
    }

    @BeforeAll
    static void openTheDump() throws IOException {
        open(Release.named("1.3.0").folder());
    }

    @Test
    void keepsTheQuotaForSnapshots() {
        assertThat(administration.vpn().settings().toMap()).containsEntry("maxSnapshotUsage", 7L);
    }

    @Test
    void deliversAndReplaysMessagesWhoseIndexIsPagedOut() {
        BrokerSpi broker = spi();
        AdministrationSpi paged = broker.administration(SchemaV29Data.PAGED_VPN);
        String copy = "copy-" + vpn.name();
        paged.createEndpoint(QUEUE, copy, SampleData.DEFAULTS, List.of(TopicFilter.of("held/>")));

        broker.replay()
                .start(
                        Caller.management(SchemaV29Data.PAGED_VPN),
                        QUEUE,
                        copy,
                        ReplayRequest.from(new ReplayStart.Beginning()));

        // This test runs twice, and the first run takes the waiting messages.
        for (String queue : vpn.name().equals(Broker.DEFAULT_VPN) ? List.of("held", copy) : List.of(copy)) {
            try (ConsumerFlow flow = SampleData.bind(broker, SchemaV29Data.PAGED_VPN, queue)) {
                ConsumerSession session = flow.openSession();
                for (int i = 0; i < SchemaV29Data.COMMITS; i += SchemaV29Data.HELD_INTERVAL) {
                    assertThat(text(SampleData.next(session).message())).isEqualTo(Integer.toString(i));
                }
            }
        }
    }
}
