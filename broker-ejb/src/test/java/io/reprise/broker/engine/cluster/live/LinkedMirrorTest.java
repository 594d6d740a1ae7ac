package io.reprise.broker.engine.cluster.live;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static java.util.stream.IntStream.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.TableClient;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.live.MirrorRequest;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.testing.SubscriberTable;
import io.reprise.broker.model.testing.SubscriberTable.Rules;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a mirror on a node that does not own the VPN. */
class LinkedMirrorTest {
    private final InMemoryCluster cluster = InMemoryCluster.start(2);
    private final VpnSpi vpn = cluster.node(1).vpn();
    private final Map<String, String> prices = new HashMap<>();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void tableFollowsDeletionsAndExpiryThroughAFailover() {
        range(0, 300).forEach(i -> set("p/" + i, 0));
        TableClient mirror = connect();
        awaitPrices(mirror);

        delete("p/1");
        set("p/2", 1);
        prices.remove("p/2");
        awaitPrices(mirror);
        assertThat(mirror.events).containsOnlyOnce("RESET", "DELETED p/1", "DELETED p/2");

        delete("p/3");
        set("p/new", 0);
        cluster.node(0).kill();
        soon().pollInSameThread().until(() -> !mirror.read(1) && mirror.isEnded());
        mirror.reconnect();
        awaitPrices(mirror);
    }

    private TableClient connect() {
        return TableClient.mirror(
                new SubscriberTable(Rules.MIRROR),
                (after, ready) ->
                        vpn.live().mirror(MirrorRequest.of(TestVpn.filters("p/>"), after, Duration.ZERO, "c"), ready));
    }

    private void set(String subject, long ttlMillis) {
        prices.put(subject, "price of " + subject);
        vpn.commit(WorkUnit.publishing(Message.to(TopicName.of(subject))
                        .text("price of " + subject)
                        .retained(true)
                        .ttlMillis(ttlMillis)
                        .build()))
                .orThrow();
    }

    private void delete(String subject) {
        prices.remove(subject);
        vpn.live().deleteSnapshot(TopicName.of(subject));
    }

    private void awaitPrices(TableClient mirror) {
        soon().pollInSameThread().untilAsserted(() -> {
            mirror.read(Integer.MAX_VALUE);
            mirror.table.check(prices);
        });
    }
}
