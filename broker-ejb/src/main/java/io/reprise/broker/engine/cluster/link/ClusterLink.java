package io.reprise.broker.engine.cluster.link;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkHandler;
import io.reprise.broker.engine.cluster.LinkService;
import io.reprise.broker.engine.cluster.NodeIdentity;
import io.reprise.broker.engine.cluster.OwnedEpoch;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.spi.UpgradeSpi;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One end of a connection between two nodes, from its handshake on. Thread-safe. Lock order: {@code receiving}, then this object. */
public final class ClusterLink implements Link {
    /** Used instead of the number of the last request read, if the other end may have read any of them. */
    static final long ANY_REQUEST = Long.MAX_VALUE;

    private static final System.Logger LOG = SafeLogger.of(ClusterLink.class);
    /** Longer than JGroups needs to detect a failed node, so this limit catches only faults that leave the cluster view unchanged. */
    private static final int MAX_SILENT_SECONDS = 8;

    private final Links links;
    private final long id;
    private final String member;
    private final String vpnName;
    private final @Nullable OwnedEpoch owned;
    private final Outbox outbox;
    private final SentRequests sentRequests;
    private final ReceivedRequests receivedRequests;
    private final AtomicInteger silentSeconds = new AtomicInteger();
    private final CompletableFuture<Boolean> settled = new CompletableFuture<>();
    private final CompletableFuture<Boolean> peerEnded = new CompletableFuture<>();
    private volatile Map<ServiceId, LinkHandler> handlers = Map.of();
    private volatile Terms terms = new Terms(new NodeIdentity("", "", ""), 0, 0, false, UpgradeSpi.Release.CURRENT);
    private volatile Map<ServiceId, List<? extends Enum<?>>> frameTypes = Map.of();
    private volatile boolean established;
    private volatile @Nullable String endReason;
    private volatile long seenCommitNo;

    private final Object receiving = new Object();
    private final Frame.Assembly assembly = new Frame.Assembly();
    private long sequence;
    private long lastRequestRead;

    /** The result of the handshake. The owner holds a {@code damaged} VPN only so that it can be repaired. */
    public record Terms(
            NodeIdentity peer, long epoch, long openingCommitNo, boolean damaged, UpgradeSpi.Release peerRelease) {}

    /** @param owned null except at the owner's end of a VPN's link */
    ClusterLink(Links links, long id, String member, String vpnName, @Nullable OwnedEpoch owned) {
        this.links = links;
        this.id = id;
        this.member = member;
        this.vpnName = vpnName;
        this.owned = owned;
        this.outbox = new Outbox(
                id,
                links.workers(),
                links.memory().openQueued(),
                this::transmit,
                () -> owned == null ? 0 : owned.lastCommitNo());
        this.sentRequests = new SentRequests(outbox);
        this.receivedRequests = new ReceivedRequests(
                outbox,
                links.workers(),
                () -> links.isStopping() || (owned != null && owned.isDeparting()),
                links::formatLevel);
    }

    @Override
    public String vpnName() {
        return vpnName;
    }

    @Override
    public long epoch() {
        return terms.epoch();
    }

    @Override
    public String peerNode() {
        return terms.peer().node();
    }

    @Override
    public boolean isOpen() {
        return established && endReason == null;
    }

    @Override
    public FormatLevel formatLevel() {
        return links.formatLevel();
    }

    @Override
    public FormatLevel negotiatedLevel() {
        return FormatLevel.numbered(Math.min(terms.peerRelease().maxLevel(), FormatLevel.LATEST.number()));
    }

    @Override
    public MemoryBudget memory() {
        return links.memory();
    }

    @Override
    public Executor withBackPressure(Executor executor) {
        return outbox.memory().whenRoom(executor);
    }

    @Override
    public Executor workers() {
        return links.workers();
    }

    public Terms terms() {
        return terms;
    }

    /** Returns the transport address of the other end. */
    public String member() {
        return member;
    }

    /** Returns why the link ended or was refused; null until then. */
    public @Nullable String endReason() {
        return endReason;
    }

    /** Returns the highest commit number that the owner has reported. */
    public long seenCommitNo() {
        return seenCommitNo;
    }

    @Override
    public <T> T handler(Class<T> type) {
        for (LinkHandler handler : handlers.values()) {
            if (type.isInstance(handler)) {
                return type.cast(handler);
            }
        }
        throw new IllegalStateException("The link has no " + type.getName());
    }

    @Override
    public void send(ServiceId service, byte[] frame) {
        requireLevel(service, frame);
        outbox.add(new Frame(Frame.Kind.ONE_WAY, service, 0, frame));
        outbox.flush();
    }

    @Override
    public CompletableFuture<WireReader> request(ServiceId service, byte[] frame) {
        requireLevel(service, frame);
        CompletableFuture<WireReader> answer = sentRequests.add(service, frame);
        outbox.flush();
        return answer;
    }

    @Override
    public WireReader call(ServiceId service, byte[] frame) {
        try {
            return request(service, frame).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof BrokerException failure ? (BrokerException) failure.fillInStackTrace() : e;
        }
    }

    /** An older node would end the link at a frame that it does not know. */
    private void requireLevel(ServiceId service, byte[] frame) {
        FormatLevel level = formatLevel();
        if (level != FormatLevel.LATEST) {
            level.requireConstant(service);
            List<? extends Enum<?>> types = frameTypes.getOrDefault(service, List.of());
            if (!types.isEmpty()) {
                level.requireConstant(types.get(frame[0]));
            }
        }
    }

    private void transmit(byte[] packet) {
        try {
            links.transmit(member, packet);
        } catch (RuntimeException e) {
            abort("sending failed: " + e);
        }
    }

    void greet(WireWriter packet) {
        outbox.open(packet.toByteArray());
    }

    void establish(Terms agreed, List<LinkService> services, Function<LinkService, LinkHandler> factory) {
        synchronized (receiving) {
            if (endReason == null && !established) {
                terms = agreed;
                frameTypes = services.stream()
                        .collect(Collectors.toMap(LinkService::id, service -> service.frameTypes(owned != null)));
                Map<ServiceId, LinkHandler> created = new EnumMap<>(ServiceId.class);
                services.forEach(service -> created.put(service.id(), factory.apply(service)));
                handlers = created;
                established = true;
            }
        }
    }

    void received(WireReader packet) {
        synchronized (receiving) {
            if (endReason != null) {
                return;
            }
            if (packet.readVarLong() != ++sequence) {
                abort("packet " + sequence + " was lost");
                return;
            }
            silentSeconds.set(0);
            seenCommitNo = packet.readVarLong();
            while (packet.hasMore() && endReason == null) {
                Frame frame = assembly.read(packet);
                if (frame != null) {
                    dispatch(frame);
                }
            }
        }
    }

    private void dispatch(Frame frame) {
        LinkHandler handler = handlers.getOrDefault(frame.service(), LinkHandler.NONE);
        switch (frame.kind()) {
            case ONE_WAY -> handler.received(new WireReader(frame.body()));
            case REQUEST -> {
                lastRequestRead = frame.request();
                receivedRequests.run(frame, handler);
            }
            case ANSWER, FAILURE, NOT_EXECUTED -> sentRequests.answered(frame);
        }
    }

    /** Counts calls rather than time, so that a pause of this process does not look like the other end's silence. */
    void secondPassed() {
        if (silentSeconds.incrementAndGet() > MAX_SILENT_SECONDS) {
            abort("nothing was received for " + MAX_SILENT_SECONDS + " s");
        } else {
            outbox.keepAlive();
        }
    }

    boolean isEpochEnding() {
        return owned != null && owned.isEnding();
    }

    /** Refuses new requests, answers the running ones, and then ends the link. */
    void retire(String reason) {
        if (established) {
            var unused = receivedRequests.close().thenRun(() -> end(reason));
        } else {
            // The other node may not know this link, and would then never confirm its end.
            abort(reason);
        }
    }

    @Override
    public void end(String reason) {
        close(reason, () -> ANY_REQUEST);
    }

    /** Ends the link without sending the queued frames. */
    public void abort(String reason) {
        endedByPeer(reason, ANY_REQUEST);
    }

    void endedByPeer(String reason, long lastRequestReadByPeer) {
        close(reason, () -> Math.min(outbox.discard(), lastRequestReadByPeer));
        peerEnded.complete(true);
    }

    private void close(String reason, LongSupplier lastRequestReached) {
        String text = (vpnName.isEmpty() ? "The link" : "The link of VPN '" + vpnName + "'") + " with node '"
                + peerNode() + "' ended: " + reason;
        long reached;
        synchronized (this) {
            if (endReason != null) {
                return;
            }
            endReason = reason;
            sentRequests.close(text);
            reached = lastRequestReached.getAsLong();
        }
        workers().execute(() -> release(reason, text, reached));
    }

    private void release(String reason, String text, long lastRequestReached) {
        synchronized (receiving) {
            outbox.close(PacketType.end(id, reason, lastRequestRead));
        }
        LOG.log(established && !vpnName.isEmpty() ? System.Logger.Level.INFO : System.Logger.Level.DEBUG, text);
        sentRequests.failAll(lastRequestReached, text);
        forEachHandler(handler -> handler.ended(text));
        var unused = receivedRequests
                .close()
                .thenRunAsync(
                        () -> {
                            forEachHandler(LinkHandler::settled);
                            settled.complete(true);
                        },
                        workers());
    }

    private void forEachHandler(Consumer<LinkHandler> step) {
        for (LinkHandler handler : handlers.values()) {
            try {
                step.accept(handler);
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.ERROR, "Cannot release the state of a link", e);
            }
        }
    }

    /** Completes when the link has ended and none of its operations is still running. */
    CompletableFuture<Boolean> settled() {
        return settled;
    }

    /** Completes when the other end has confirmed the end of the link, or is no longer waited for. */
    CompletableFuture<Boolean> peerEnded() {
        return peerEnded;
    }
}
