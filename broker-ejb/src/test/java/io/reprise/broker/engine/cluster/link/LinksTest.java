package io.reprise.broker.engine.cluster.link;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.cluster.ClusterEngine;
import io.reprise.broker.engine.cluster.InMemoryNetwork;
import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkHandler;
import io.reprise.broker.engine.cluster.LinkService;
import io.reprise.broker.engine.cluster.NodeIdentity;
import io.reprise.broker.engine.cluster.NotExecutedException;
import io.reprise.broker.engine.cluster.Reply;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.engine.cluster.Transport;
import io.reprise.broker.engine.fixture.ExpectsBackgroundError;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.forwarding.SinceLevel;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.UpgradeSpi;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the protocol of a link, the connection from a node to a VPN's owner. The test itself answers the requests. */
class LinksTest {
    private static final byte[] EMPTY = {};

    private final ExecutorService workers = Executors.newCachedThreadPool();
    private final InMemoryNetwork network = new InMemoryNetwork();
    private final List<InMemoryNetwork.Port> ports = new ArrayList<>();
    private final BlockingQueue<Reply> requests = new LinkedBlockingQueue<>();
    private final BlockingQueue<ClusterLink> accepted = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> endReasons = new LinkedBlockingQueue<>();
    private volatile List<FrameType> frameTypes = List.of();
    private final Member owner = join("a", "a", "db");
    private final Member caller = join("b", "b", "db");

    private record Member(Links links, InMemoryNetwork.Port port) {}

    private enum FrameType {
        RELEASED,
        @SinceLevel(7)
        ADDED
    }

    private final class Service implements LinkService, LinkHandler {

        @Override
        public List<? extends Enum<?>> frameTypes(boolean fromOwner) {
            return frameTypes;
        }

        @Override
        public ServiceId id() {
            return ServiceId.SEND;
        }

        @Override
        public LinkHandler atOwner(Link link, BrokerSpi local) {
            accepted.add((ClusterLink) link);
            return this;
        }

        @Override
        public void requested(WireReader frame, Reply reply) {
            requests.add(reply);
        }

        @Override
        public void ended(String reason) {
            endReasons.add(reason);
        }
    }

    private Member join(String node, String transactionNodeId, String database) {
        ClusterEngine withoutVpns = (ClusterEngine) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ClusterEngine.class},
                (proxy, method, arguments) -> method.getName().equals("formatLevel") ? FormatLevel.SIX : null);
        InMemoryNetwork.Port port = network.port(node);
        Links links = new Links(
                port, withoutVpns, workers, new MemoryBudget(0, task -> {}), vpn -> List.of(new Service()), () -> {});
        links.start(new NodeIdentity(node, transactionNodeId, database), UpgradeSpi.Release.CURRENT);
        ports.add(port);
        ports.forEach(InMemoryNetwork.Port::awaitDelivered);
        return new Member(links, port);
    }

    private ClusterLink startHandshake(Member from) {
        return from.links().open(owner.port().address(), Links.NO_VPN);
    }

    private ClusterLink open() {
        ClusterLink link = startHandshake(caller);
        soon().until(link::isOpen);
        return link;
    }

    private static String awaitEndReason(ClusterLink link) {
        link.settled().join();
        return String.valueOf(link.endReason());
    }

    private static void assertNotExecuted(CompletableFuture<?> request) {
        assertThatThrownBy(request::join).hasCauseInstanceOf(NotExecutedException.class);
    }

    private static void assertUnknown(CompletableFuture<?> request) {
        assertThatThrownBy(request::join)
                .cause()
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.OUTCOME_UNKNOWN));
    }

    @AfterEach
    void close() {
        ports.forEach(InMemoryNetwork.Port::cut);
        ports.forEach(InMemoryNetwork.Port::awaitDelivered);
        ports.forEach(InMemoryNetwork.Port::close);
    }

    @Test
    void rejectedHandshakeReportsTheReason() {
        assertThat(awaitEndReason(startHandshake(join("c", "c", "other"))))
                .contains("a different database from node 'a'");
        assertThat(awaitEndReason(startHandshake(join("d", "a", "db"))))
                .contains("node 'a' already has the transaction node identifier 'a'");
        assertThat(awaitEndReason(caller.links().open(owner.port().address(), "orders")))
                .isEqualTo("node 'a' has not opened the VPN");
    }

    @Test
    @ExpectsBackgroundError("MalformedWireException")
    void refusesOtherVersionsAndUnknownLinksAndSurvivesMalformedPackets() throws InterruptedException {
        BlockingQueue<byte[]> answers = new LinkedBlockingQueue<>();
        InMemoryNetwork.Port raw = network.port("raw");
        ports.add(raw);
        raw.start(new NodeIdentity("raw", "raw", "db"), new Transport.Listener() {
            @Override
            public void viewChanged(Set<String> members, boolean merged) {}

            @Override
            public void received(String sender, byte[] frame) {
                answers.add(frame);
            }
        });
        String address = owner.port().address();

        List.of(EMPTY, new byte[] {99}, PacketType.GREETING.begin(6).toByteArray())
                .forEach(packet -> raw.send(address, packet));
        raw.send(address, PacketType.GREETING.begin(7).writeVarInt(99).toByteArray());
        assertThat(answers.take())
                .isEqualTo(
                        PacketType.end(7, "node 'a' uses cluster protocol version 3, not 99", ClusterLink.ANY_REQUEST));
        raw.send(address, PacketType.DATA.begin(7).toByteArray());
        assertThat(answers.take()).isEqualTo(PacketType.end(7, "the other node has ended it", ClusterLink.ANY_REQUEST));
    }

    @Test
    void handshakeEndsThePreviousLinkAndWaitsForItsOperations() throws InterruptedException {
        CompletableFuture<WireReader> running = open().request(ServiceId.SEND, EMPTY);
        Reply reply = requests.take();

        ClusterLink second = startHandshake(caller);

        assertUnknown(running);
        assertThat(endReasons.take()).endsWith("the caller opened a new link");
        assertThat(accepted).hasSize(1);
        reply.answer(EMPTY);
        soon().until(second::isOpen);
    }

    @Test
    void aStoppingOwnerAnswersAcceptedRequestsAndExecutesNoOthers() throws InterruptedException {
        ClusterLink link = open();
        CompletableFuture<WireReader> taken = link.request(ServiceId.SEND, EMPTY);
        Reply reply = requests.take();

        accepted.take().retire("stopping");

        assertNotExecuted(link.request(ServiceId.SEND, EMPTY));
        owner.port().hold();
        CompletableFuture<WireReader> inTransit = link.request(ServiceId.SEND, EMPTY);
        soon().until(() -> owner.port().heldFrames() == 1);
        reply.answer(new byte[] {42});
        assertThat(taken.join().readByte()).isEqualTo(42);
        assertNotExecuted(inTransit);
        owner.port().release();
        owner.port().awaitDelivered();
        assertThat(requests).isEmpty();
    }

    @Test
    void aPartitionMergeEndsTheLinkAndOnlySentRequestsHaveAnUnknownOutcome() throws InterruptedException {
        ClusterLink link = open();
        CompletableFuture<WireReader> sent = link.request(ServiceId.SEND, EMPTY);
        requests.take();

        caller.port().merge();

        assertUnknown(sent);
        assertNotExecuted(link.request(ServiceId.SEND, EMPTY));
        assertThat(endReasons.take()).endsWith("the cluster was partitioned");
    }

    @Test
    void aLostPacketEndsTheLink() {
        ClusterLink link = open();
        owner.port().loseNextFrame();

        assertNotExecuted(link.request(ServiceId.SEND, new byte[Outbox.PACKET_BYTES]));

        assertThat(awaitEndReason(link)).isEqualTo("packet 1 was lost");
        assertThat(requests).isEmpty();
    }

    @Test
    void anUnresponsivePeerEndsTheLink() {
        ClusterLink link = open();

        IntStream.range(0, 8).forEach(second -> caller.links().secondPassed());
        assertThat(link.isOpen()).isTrue();
        caller.links().secondPassed();

        assertThat(awaitEndReason(link)).isEqualTo("nothing was received for 8 s");
    }

    @Test
    void stoppingNodeDoesNotWaitForAnUnansweredHandshake() {
        owner.port().loseNextFrame();
        ClusterLink link = startHandshake(caller);

        link.retire("stopping");

        assertThat(link.peerEnded()).isDone();
    }

    @Test
    void refusesAFrameAboveTheFormatLevelAndStaysOpen() throws InterruptedException {
        frameTypes = List.of(FrameType.values());
        ClusterLink link = open();
        byte[] added = {(byte) FrameType.ADDED.ordinal()};

        assertThatThrownBy(() -> link.send(ServiceId.SEND, added)).hasMessageContaining("reprise upgrade finalize");
        assertThatThrownBy(() -> link.call(ServiceId.SEND, added))
                .hasMessageContaining("FrameType ADDED needs format level 7");

        CompletableFuture<WireReader> answer =
                link.request(ServiceId.SEND, new byte[] {(byte) FrameType.RELEASED.ordinal()});
        requests.take().answer(EMPTY);
        assertThat(answer.join().hasMore()).isFalse();
    }
}
