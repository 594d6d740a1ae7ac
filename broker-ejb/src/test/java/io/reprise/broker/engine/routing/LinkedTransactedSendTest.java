package io.reprise.broker.engine.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.OverLink;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import org.junit.jupiter.api.Test;

/** A link carries the checks of a transaction's sends. */
@OverLink
class LinkedTransactedSendTest {
    @Test
    void aSendToAMissingQueueFailsInsteadOfTheCommit() {
        try (InMemoryBroker broker = InMemoryBroker.start()) {
            VpnSpi vpn = broker.broker().routing().connect(Caller.management(Broker.DEFAULT_VPN));
            Message reply = TestVpn.message("#P2P/QUE/#TEMP/gone", "reply");
            assertThatThrownBy(() -> vpn.requireSend(reply, 0)).hasMessageContaining("does not exist");
            assertThat(vpn.commit(WorkUnit.publishing(reply).transacted())).isInstanceOf(CommitOutcome.Stored.class);
        }
    }
}
