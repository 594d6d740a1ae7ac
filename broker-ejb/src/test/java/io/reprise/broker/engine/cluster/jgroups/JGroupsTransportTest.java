package io.reprise.broker.engine.cluster.jgroups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.cluster.NodeIdentity;
import io.reprise.broker.engine.cluster.Transport;
import io.reprise.broker.model.testing.Seeds;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import org.jgroups.JChannel;
import org.jgroups.protocols.FRAG4;
import org.jgroups.protocols.LOCAL_PING;
import org.jgroups.protocols.NAKACK4;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.util.DefaultSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JGroupsTransportTest {
    private static final NodeIdentity FIRST = new NodeIdentity("a", "tx-a", "db");
    private final Deque<Node> nodes = new ArrayDeque<>();

    @AfterEach
    void leave() {
        nodes.forEach(node -> node.transport.close());
    }

    @Test
    void deliversFramesInOrderAndReportsADeparture() throws Exception {
        Node first = new Node(FIRST, Duration.ZERO).start();
        Node second = new Node(new NodeIdentity("b", "tx-b", "db"), Duration.ZERO).start();
        Random random = new Random(Seeds.seed());
        List<byte[]> frames = IntStream.range(0, 500)
                .mapToObj(i -> new byte[i % 100 == 1 ? 300_000 : i + 1])
                .toList();
        frames.forEach(random::nextBytes);

        frames.forEach(frame -> second.transport.send(first.transport.address(), frame));

        for (byte[] frame : frames) {
            assertThat(first.frames.take()).isEqualTo(Map.entry(second.transport.address(), ByteBuffer.wrap(frame)));
        }
        assertThat(first.views.take()).containsExactly(first.transport.address());
        assertThat(first.views.take()).hasSize(2).isEqualTo(second.views.take());
        second.transport.close();
        assertThat(first.views.take()).containsExactly(first.transport.address());
    }

    @ParameterizedTest
    @CsvSource({
        "b, tx-b, other, different database",
        "b, tx-a, db, unique jboss.tx.node.id",
        "a, tx-b, db, unique jboss.node.name"
    })
    void refusesAConflictingNodePermanentlyAndHidesItFromMembers(
            String name, String transactionNodeId, String database, String reason) throws Exception {
        Node first = new Node(FIRST, Duration.ZERO).start();
        Node second = new Node(new NodeIdentity(name, transactionNodeId, database), Duration.ZERO);

        assertThatThrownBy(second::start).hasMessageContaining(reason);
        first.transport.close();

        assertThatThrownBy(second::start).hasMessageContaining(reason);
        assertThat(first.views).containsExactly(Set.of(first.transport.address()));
        assertThat(second.views).isEmpty();
    }

    @Test
    void admitsARestartedNodeOnceItsPredecessorHasLeftTheView() throws Exception {
        Node predecessor = new Node(FIRST, Duration.ZERO).start();
        Node restarted = new Node(FIRST, Duration.ofHours(1));
        assertThatThrownBy(restarted::start).hasMessageContaining("refused");

        predecessor.transport.close();

        await().atMost(Duration.ofMinutes(1))
                .ignoreException(IllegalStateException.class)
                .untilAsserted(restarted::start);
        assertThat(restarted.views).containsExactly(Set.of(restarted.transport.address()));
    }

    /** The transport is never started, so nothing is bound. */
    @Test
    void requiresMutualTlsOffLoopback() throws Exception {
        TCP transport = new TCP().setBindAddress(InetAddress.getByAddress(new byte[4]));
        assertThatThrownBy(() -> MutualTls.requireOffLoopback(transport)).hasMessageContaining("mutual TLS");

        DefaultSocketFactory tls = new DefaultSocketFactory(SSLContext.getDefault());
        transport.setSocketFactory(tls);
        assertThatThrownBy(() -> MutualTls.requireOffLoopback(transport)).hasMessageContaining("mutual TLS");

        tls.setServerSocketConfigurator(socket -> ((SSLServerSocket) socket).setNeedClientAuth(true));
        assertThatCode(() -> MutualTls.requireOffLoopback(transport)).doesNotThrowAnyException();
    }

    private final class Node implements Transport.Listener {
        final BlockingQueue<Set<String>> views = new LinkedBlockingQueue<>();
        final BlockingQueue<Map.Entry<String, ByteBuffer>> frames = new LinkedBlockingQueue<>();
        final JGroupsTransport transport;
        final NodeIdentity identity;

        Node(NodeIdentity identity, Duration grace) throws Exception {
            TCP tcp = new TCP().setBindAddress(InetAddress.getLoopbackAddress()).setBindPort(0);
            tcp.tcpNodelay(true);
            // The first node waits this long before it founds the cluster.
            GMS membership = new GMS().printLocalAddress(false).setJoinTimeout(nodes.isEmpty() ? 1 : 30_000);
            JChannel channel =
                    new JChannel(tcp, new LOCAL_PING(), new NAKACK4(), new UNICAST3(), membership, new FRAG4());
            transport = new JGroupsTransport(channel.name(identity.node()), grace);
            this.identity = identity;
            nodes.push(this);
        }

        Node start() {
            transport.start(identity, this);
            return this;
        }

        @Override
        public void viewChanged(Set<String> members, boolean merged) {
            views.add(members);
        }

        @Override
        public void received(String sender, byte[] frame) {
            frames.add(Map.entry(sender, ByteBuffer.wrap(frame)));
        }
    }
}
