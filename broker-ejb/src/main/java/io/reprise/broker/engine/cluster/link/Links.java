package io.reprise.broker.engine.cluster.link;

import io.reprise.broker.engine.cluster.ClusterEngine;
import io.reprise.broker.engine.cluster.LinkService;
import io.reprise.broker.engine.cluster.NodeIdentity;
import io.reprise.broker.engine.cluster.OwnedEpoch;
import io.reprise.broker.engine.cluster.Transport;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.spi.UpgradeSpi;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.work.Uninterruptibly;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All of this node's connections (links) to other nodes: opens them, answers handshakes, and routes each packet. Thread-safe. */
public final class Links implements Transport.Listener {
    /** The VPN name of a link that serves no VPN, and carries only node-to-node requests. */
    public static final String NO_VPN = "";

    private static final System.Logger LOG = SafeLogger.of(Links.class);

    private final Transport transport;
    private final ClusterEngine engine;
    private final MemoryBudget memory;
    private final Executor workers;
    private final Function<String, List<LinkService>> services;
    private final Runnable changed;
    private final SecureRandom ids = new SecureRandom();
    private final Map<Long, ClusterLink> links = new ConcurrentHashMap<>();
    private final Map<CallerKey, Accepted> accepted = new ConcurrentHashMap<>();
    private volatile @Nullable NodeIdentity identity;
    private volatile UpgradeSpi.Release release = UpgradeSpi.Release.CURRENT;
    private volatile Set<String> members = Set.of();
    private volatile boolean stopping;

    /** A node keeps its transaction node identifier across restarts, unlike its address. */
    private record CallerKey(String transactionNodeId, String vpnName) {}

    /** @param settled completes when this link and all of its predecessors have ended and have no running operations */
    private record Accepted(ClusterLink link, CompletableFuture<?> settled) {}

    /**
     * @param services returns the services of a link, given its VPN's name
     * @param changed called when a link has opened or the view has changed; must not block
     */
    public Links(
            Transport transport,
            ClusterEngine engine,
            Executor workers,
            MemoryBudget memory,
            Function<String, List<LinkService>> services,
            Runnable changed) {
        this.transport = transport;
        this.engine = engine;
        this.workers = workers;
        this.memory = memory;
        this.services = services;
        this.changed = changed;
    }

    MemoryBudget memory() {
        return memory;
    }

    FormatLevel formatLevel() {
        return engine.formatLevel();
    }

    public void start(NodeIdentity own, UpgradeSpi.Release ownRelease) {
        release = ownRelease;
        identity = own;
        transport.start(own, this);
    }

    /** Returns the addresses in the current view. */
    public Set<String> members() {
        return members;
    }

    /** Starts the handshake with a member. The link opens when the member accepts it. */
    public ClusterLink open(String member, String vpnName) {
        long id = ids.nextLong();
        ClusterLink link = new ClusterLink(this, id, member, vpnName, null);
        WireWriter greeting = PacketType.GREETING.begin(id).writeVarInt(PacketType.PROTOCOL_VERSION);
        synchronized (this) {
            register(id, link);
            link.greet(ReleaseCodec.append(identity().write(greeting).writeString(vpnName), release));
        }
        return link;
    }

    private void register(long id, ClusterLink link) {
        links.put(id, link);
        var unused = link.peerEnded().runAfterBoth(link.settled(), () -> links.remove(id));
        if (!members.contains(link.member())) {
            link.abort("the nodes are not in the same view");
        }
    }

    @Override
    public void viewChanged(Set<String> current, boolean merged) {
        // When a split cluster merges, only the links that existed before may have lost frames.
        List<ClusterLink> earlier = List.copyOf(links.values());
        members = Set.copyOf(current);
        for (ClusterLink link : links.values()) {
            if (merged && earlier.contains(link)) {
                link.abort("the cluster was partitioned");
            } else if (!current.contains(link.member())) {
                link.abort("a node left the cluster");
            }
        }
        changed.run();
    }

    @Override
    public void received(String sender, byte[] packet) {
        ClusterLink link = null;
        try {
            WireReader in = new WireReader(packet);
            PacketType type = PacketType.read(in);
            long id = in.readLong();
            ClusterLink known = links.get(id);
            if (known != null && known.member().equals(sender)) {
                link = known;
                received(link, type, in);
            } else if (type == PacketType.GREETING && known == null) {
                greeted(sender, id, in);
            } else if (type != PacketType.END) {
                refuse(sender, id, "the other node has ended it");
            }
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "Cannot process a packet from cluster member " + sender, e);
            if (link != null) {
                link.abort("a packet could not be processed: " + e);
            }
        }
    }

    private void received(ClusterLink link, PacketType type, WireReader in) {
        switch (type) {
            case DATA -> link.received(in);
            case END -> link.endedByPeer(in.readString(), in.readVarLong());
            case WELCOME -> {
                var terms = new ClusterLink.Terms(
                        NodeIdentity.read(in),
                        in.readVarLong(),
                        in.readVarLong(),
                        in.readByte() == 1,
                        ReleaseCodec.read(in));
                outdated(terms.peer(), terms.peerRelease()).ifPresent(link::abort);
                link.establish(terms, services.apply(link.vpnName()), service -> service.atCaller(link));
                changed.run();
            }
            case GREETING -> throw new MalformedWireException("second greeting on one link");
        }
    }

    private void greeted(String sender, long id, WireReader in) {
        String self = "node '" + identity().node() + "'";
        int version = in.readVarInt();
        if (version != PacketType.PROTOCOL_VERSION) {
            refuse(
                    sender,
                    id,
                    self + " uses cluster protocol version " + PacketType.PROTOCOL_VERSION + ", not " + version);
            return;
        }
        NodeIdentity caller = NodeIdentity.read(in);
        String vpnName = in.readString();
        UpgradeSpi.Release callerRelease = ReleaseCodec.read(in);
        OwnedEpoch owned = engine.owned(vpnName);
        String conflict = identity().conflictWith(caller);
        Optional<String> outdated = outdated(caller, callerRelease);
        if (!conflict.isEmpty()) {
            refuse(sender, id, conflict);
        } else if (outdated.isPresent()) {
            refuse(sender, id, outdated.get());
        } else if (stopping) {
            refuse(sender, id, self + " is stopping");
        } else if (vpnName.equals(NO_VPN)) {
            accept(
                    id,
                    new ClusterLink(this, id, sender, vpnName, null),
                    new ClusterLink.Terms(caller, 0, 0, false, callerRelease));
        } else if (owned == null || owned.isEnding()) {
            refuse(sender, id, self + " has not opened the VPN");
        } else {
            var terms = new ClusterLink.Terms(
                    caller, owned.epoch(), owned.openingCommitNo(), owned.isDamaged(), callerRelease);
            accept(id, new ClusterLink(this, id, sender, vpnName, owned), terms);
        }
    }

    /** Returns why a node is too old. Such a node cannot start any more, but it may have been running outside the view. */
    private Optional<String> outdated(NodeIdentity peer, UpgradeSpi.Release peerRelease) {
        FormatLevel level = formatLevel();
        return peerRelease.supports(level)
                ? Optional.empty()
                : Optional.of("the upgrade to format level " + level.number() + " has been finalized, but "
                        + peerRelease.describe(peer.node()));
    }

    /** Waits until the caller's previous link has no running operations, or a rollback could overtake a prepare sent on that link. */
    private synchronized void accept(long id, ClusterLink link, ClusterLink.Terms terms) {
        register(id, link);
        CallerKey greeter = new CallerKey(terms.peer().transactionNodeId(), link.vpnName());
        Accepted previous = accepted.get(greeter);
        CompletableFuture<?> ready = previous == null ? CompletableFuture.completedFuture(true) : previous.settled();
        Accepted next = new Accepted(link, CompletableFuture.allOf(ready, link.settled()));
        accepted.put(greeter, next);
        if (previous != null) {
            previous.link().abort("the caller opened a new link");
        }
        var unused = next.settled().thenRun(() -> accepted.remove(greeter, next));
        unused = ready.thenRunAsync(() -> welcome(id, link, terms), workers);
    }

    private void welcome(long id, ClusterLink link, ClusterLink.Terms terms) {
        try {
            link.establish(terms, services.apply(link.vpnName()), service -> service.atOwner(link, engine.local()));
            if (link.isOpen()) {
                link.greet(ReleaseCodec.append(
                        identity()
                                .write(PacketType.WELCOME.begin(id))
                                .writeVarLong(terms.epoch())
                                .writeVarLong(terms.openingCommitNo())
                                .writeByte(terms.damaged() ? 1 : 0),
                        release));
            }
        } catch (RuntimeException e) {
            link.abort("node '" + identity().node() + "' cannot serve it: " + e.getMessage());
        }
    }

    private void refuse(String member, long id, String reason) {
        workers.execute(() -> {
            try {
                transmit(member, PacketType.end(id, reason, ClusterLink.ANY_REQUEST));
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.DEBUG, "Cannot refuse a link of " + member, e);
            }
        });
    }

    /** Ends the links to the VPNs that this node has stopped owning. */
    public void retireEndedEpochs() {
        for (ClusterLink link : links.values()) {
            if (link.endReason() == null && link.isEpochEnding()) {
                link.retire("the ownership epoch is over");
            }
        }
    }

    /** Keeps the links alive and ends the silent and outdated ones. To be called once a second. */
    public synchronized void secondPassed() {
        for (ClusterLink link : links.values()) {
            link.secondPassed();
            if (link.isOpen()) {
                outdated(link.terms().peer(), link.terms().peerRelease()).ifPresent(link::abort);
            }
        }
    }

    /** Refuses new links. */
    public void beginStop() {
        stopping = true;
    }

    /** Answers the running requests, ends all links, and waits up to {@code limit} for the other nodes to confirm. */
    public void close(Duration limit) {
        List<ClusterLink> all = List.copyOf(links.values());
        all.forEach(link -> link.retire("node '" + identity().node() + "' is stopping"));
        Uninterruptibly.awaitDone(
                CompletableFuture.allOf(all.stream()
                        .flatMap(link -> Stream.of(link.peerEnded(), link.settled()))
                        .toArray(CompletableFuture<?>[]::new)),
                limit.toNanos());
        links.values().forEach(link -> link.abort("node '" + identity().node() + "' has stopped"));
    }

    void transmit(String member, byte[] packet) {
        if (members.contains(member)) {
            transport.send(member, packet);
        }
    }

    boolean isStopping() {
        return stopping;
    }

    Executor workers() {
        return workers;
    }

    private NodeIdentity identity() {
        return Objects.requireNonNull(identity, "The node has not joined the cluster");
    }
}
