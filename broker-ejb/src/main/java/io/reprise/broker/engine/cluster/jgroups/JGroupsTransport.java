package io.reprise.broker.engine.cluster.jgroups;

import io.reprise.broker.engine.cluster.NodeIdentity;
import io.reprise.broker.engine.cluster.Transport;
import io.reprise.broker.model.logging.SafeLogger;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jgroups.Address;
import org.jgroups.JChannel;
import org.jgroups.MergeView;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.protocols.BaseBundler;
import org.jgroups.protocols.TP;
import org.jgroups.util.ExtendedUUID;
import org.jgroups.util.UUID;
import org.wildfly.clustering.jgroups.ChannelFactory;

/**
 * A JGroups channel that belongs to one deployment of the broker. A fork of a server's channel would keep its address across
 * redeployments, and would stay in the view while no broker receives its frames.
 */
public final class JGroupsTransport implements Transport {
    private static final System.Logger LOG = SafeLogger.of(JGroupsTransport.class);
    private static final String CHANNEL = "reprise";

    /** Releases 1.x join {@code reprise}, so the two never share a view. */
    private static final String CLUSTER = "reprise-2";

    /** Longer than the failure detection of {@code reprise-cluster.cli}. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private final JChannel channel;

    private final Duration grace;
    private final ExtendedUUID self = ExtendedUUID.randomUUID();
    private volatile boolean serving;
    private long connectedNanos;
    private String closeReason = "This node has left the cluster";

    JGroupsTransport(JChannel channel, Duration grace) {

        this.grace = grace;
        this.channel = channel;
        TP transport = channel.getProtocolStack().getTransport();
        try {
            MutualTls.requireOffLoopback(transport);
        } catch (RuntimeException refused) {
            channel.close();
            throw refused;
        }
        // With one sender thread, a frozen member would hold up heartbeats to the others. WildFly cannot configure the
        // bundler.
        if (transport.getBundler() instanceof BaseBundler bundler) {
            bundler.useSingleSenderThread(false);
        }
        // The diagnostics port is multicast and unauthenticated.
        transport.getDiagnosticsHandler().setEnabled(false);
        channel.addAddressGenerator(() -> self);
    }

    /**
     * Creates a transport that has not joined yet.
     *
     * @param factory WildFly's channel factory for a protocol stack; untyped, so that callers link without JGroups
     * @throws IllegalStateException if the stack is unusable or insecure
     */
    public static Transport create(Object factory) {
        if (!(factory instanceof ChannelFactory stack)) {
            throw new IllegalStateException("reprise.cluster.channelFactory must name a JGroups stack, but names a "
                    + factory.getClass().getName());
        }
        return new JGroupsTransport(channel(stack), GRACE);
    }

    private static JChannel channel(ChannelFactory stack) {
        try {
            return stack.createChannel(CHANNEL);
        } catch (Exception e) {
            throw new IllegalStateException(
                    "Cannot create the cluster's JGroups channel. Check its stack, and that reprise.cluster.members has the form host[port],host[port]: "
                            + e,
                    e);
        }
    }

    /**
     * Joins, or throws the reason why not, and may then be called again. A refused node stays in the view for a grace period, because it
     * may conflict only with its own killed predecessor. It then leaves for good, so that it cannot take the place of a restarting member.
     */
    @Override
    public synchronized void start(NodeIdentity identity, Listener listener) {
        if (channel.isClosed()) {
            throw new IllegalStateException(closeReason);
        }
        Relay relay = new Relay(listener);
        channel.setReceiver(relay);
        if (!channel.isConnected()) {
            MemberAddress.label(self, identity);
            connect();
        }
        String refusal = AdmittedView.of(channel.getView().getMembers().stream())
                .refused()
                .get(self);
        if (refusal != null) {
            if (System.nanoTime() - connectedNanos >= grace.toNanos()) {
                closeReason = refusal;
                close();
            }
            throw new IllegalStateException(refusal);
        }
        serving = true;
        relay.report(false);
    }

    private void connect() {

        try {
            channel.connect(CLUSTER);
        } catch (Exception e) {
            throw new IllegalStateException("Cannot join the cluster: " + e.getMessage(), e);
        }
        connectedNanos = System.nanoTime();
    }

    @Override
    public String address() {
        return text(self);
    }

    @Override
    public void send(String member, byte[] frame) {
        try {
            channel.send(UUID.fromString(member), frame);
        } catch (Exception e) {
            throw new IllegalStateException("Cannot send to cluster member " + member + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        boolean joined = channel.isConnected();
        channel.close();
        if (joined) {
            LOG.log(System.Logger.Level.INFO, "left the cluster");
        }
    }

    private static String text(Address address) {
        return ((UUID) address).toStringLong();
    }

    /** Passes on frames, and views without the refused nodes. */
    private final class Relay implements Receiver {
        private final Listener listener;
        private Set<String> reported = Set.of();

        Relay(Listener listener) {
            this.listener = listener;
        }

        @Override
        public void viewAccepted(View view) {
            report(view instanceof MergeView);
        }

        synchronized void report(boolean merged) {
            View view = channel.getView();
            if (!serving || view == null) {
                return;
            }
            // A node that is already serving stays, even if a merge puts a conflicting one ahead of it.
            AdmittedView admitted = AdmittedView.of(Stream.concat(Stream.of(self), view.getMembers().stream()));
            admitted.refused().values().forEach(reason -> LOG.log(System.Logger.Level.WARNING, reason));
            Set<String> members =
                    admitted.members().stream().map(JGroupsTransport::text).collect(Collectors.toUnmodifiableSet());
            if (merged || !members.equals(reported)) {
                reported = members;
                List<String> names = admitted.members().stream()
                        .map(member -> MemberAddress.identity(member).node())
                        .sorted()
                        .toList();
                LOG.log(System.Logger.Level.INFO, "cluster members: " + names + (merged ? " after a merge" : ""));
                listener.viewChanged(members, merged);
            }
        }

        @Override
        public void receive(Message message) {
            int from = message.getOffset();
            listener.received(
                    text(message.getSrc()), Arrays.copyOfRange(message.getArray(), from, from + message.getLength()));
        }
    }
}
