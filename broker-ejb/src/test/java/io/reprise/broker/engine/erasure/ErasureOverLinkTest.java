package io.reprise.broker.engine.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.OverLink;
import io.reprise.broker.engine.fixture.ReceiverFixture;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.erasure.ErasureState;
import io.reprise.broker.model.erasure.Erasures;
import io.reprise.broker.model.vpn.Broker;
import org.junit.jupiter.api.Test;

@OverLink
class ErasureOverLinkTest extends ReceiverFixture {
    @Test
    void jobFromAnotherNodeContinuesAfterAFailover() {
        publish("q", ErasureFixture.GONE, "kept");
        TestVpn.next(bind("q").openSession());
        Erasures erasures = broker.broker().replay().erasures(ErasureFixture.ADMINISTRATOR);
        String id = erasures.start(ErasureFixture.byId(1), false, "ann").id();
        InMemoryCluster.soon()
                .until(() ->
                        erasures.find(id).orElseThrow().waitingFor().toString().contains("in flight"));

        broker.reopen(Broker.DEFAULT_VPN);

        InMemoryCluster.soon().until(() -> erasures.list().get(0).state() == ErasureState.COMPLETE);
        assertThat(broker.store(Broker.DEFAULT_VPN).dump()).doesNotContain(ErasureFixture.GONE);
        assertThat(backlog("q")).singleElement().asString().startsWith("kept");
    }
}
