package io.reprise.broker.engine.cluster.live;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.OverLink;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.publish.WorkUnit;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@OverLink
class LinkedIdlePositionTest {
    @Test
    void idlePositionCrossesTheLink() {
        try (InMemoryBroker broker = InMemoryBroker.start(new SettableClock(), settings -> settings)) {
            LiveSubscription quiet = broker.vpn()
                    .live()
                    .subscribe(LiveRequest.of(TestVpn.filters("quiet"), new LiveStart.Nothing(), "c"), () -> {});
            soon().until(() -> quiet.poll() instanceof LiveEvent.Begun && quiet.poll() == null);

            publishElsewhereAndWait(broker);
            soon().until(() -> quiet.poll() == null && quiet.idlePosition().orElse(0) == 1);
            publishElsewhereAndWait(broker);
            soon().until(() -> quiet.poll() == null && quiet.idlePosition().orElse(0) == 2);
        }
    }

    private static void publishElsewhereAndWait(InMemoryBroker broker) {
        broker.vpn().commit(WorkUnit.publishing(TestVpn.message("other", "x"))).orThrow();
        broker.advance(Duration.ofSeconds(15));
    }
}
