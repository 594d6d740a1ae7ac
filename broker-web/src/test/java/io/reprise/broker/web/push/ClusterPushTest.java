package io.reprise.broker.web.push;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.model.spi.RedeliverySpi;
import io.reprise.broker.web.TestEngine;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterPushTest extends PushFixture {
    private static final InMemoryCluster CLUSTER = InMemoryCluster.start(2);

    ClusterPushTest() {
        super(new TestEngine(CLUSTER, 1));
    }

    @Test
    void aDeliveryPointRunsOnlyOnTheNodeThatOwnsItsVpnAndMovesWithTheVpn() {
        queue.put(text("an order"));
        configure(hook.port(), Map.of());
        start("127.0.0.1");
        assertThat(engine.spy().calls(RedeliverySpi.class, "bindFlow")).isEmpty();

        CLUSTER.node(0).stop();
        CLUSTER.awaitReady();
        retryUntil(() -> statistics(POINT).ackedMsgs() == 1);

        assertThat(hook.requests()).extracting(WebHook.Request::body).containsExactly("an order");
        CLUSTER.node(0).restart();
        assertThat(CLUSTER.node(0)
                        .broker()
                        .cluster()
                        .pushStatistics("default", POINT)
                        .ackedMsgs())
                .isEqualTo(1);
    }
}
