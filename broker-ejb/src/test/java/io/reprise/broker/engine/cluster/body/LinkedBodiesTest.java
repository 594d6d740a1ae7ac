package io.reprise.broker.engine.cluster.body;

import static io.reprise.broker.engine.fixture.LargeMessages.CHUNKED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.LargeMessages;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.VpnSpi;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LinkedBodiesTest {
    private final InMemoryCluster cluster = InMemoryCluster.start(3);
    private final InMemoryCluster.Node owner = cluster.owner("default");
    private final List<InMemoryCluster.Node> others =
            Stream.of(0, 1, 2).map(cluster::node).filter(node -> node != owner).toList();
    private final VpnSpi sender = others.get(0).broker().vpn("default");

    @BeforeEach
    void createQueue() {
        owner.administration().createEndpoint(EndpointKind.QUEUE, "q", TestVpn.queue(), List.of());
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void anyNodeSendsInspectsAndReceivesInChunks() {
        LargeMessages.publish(sender, "q", CHUNKED);
        InMemoryCluster.Node reader = others.get(1);

        Delivery delivery = TestVpn.next(
                reader.bind(new BindRequest(EndpointKind.QUEUE, "q", "test")).openSession());
        Message inspected = reader.administration()
                .messages(EndpointKind.QUEUE, "q")
                .content(delivery.msgId())
                .orElseThrow();

        assertThat(Objects.requireNonNull(delivery.message().largeBody()).isLoaded())
                .isFalse();
        assertThat(LargeMessages.verify(delivery.message().openBody())).isEqualTo(CHUNKED);
        assertThat(LargeMessages.verify(inspected.openBody())).isEqualTo(CHUNKED);
    }

    @Test
    void theOwnerDeletesTheUploadsOfAKilledNode() {
        LargeMessages.upload(sender, "q", CHUNKED);
        assertThat(uploadedBytes()).isEqualTo(CHUNKED);

        others.get(0).kill();

        InMemoryCluster.soon().until(() -> uploadedBytes() == 0);
    }

    @Test
    void aHandOverRejectsAnUnsentMessageAndDeletesItsBody() {
        Message message = LargeMessages.upload(sender, "q", CHUNKED);

        cluster.handOver("default", others.get(1));

        assertThatThrownBy(() -> sender.commit(WorkUnit.publishing(message)).orThrow())
                .hasMessageContaining("Send the message again");
        InMemoryCluster.soon().until(() -> uploadedBytes() == 0);
    }

    private long uploadedBytes() {
        return cluster.catalog().store("default").uploadedBytes();
    }
}
