package io.reprise.broker.engine.room;

import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.Holdings;
import io.reprise.broker.engine.state.VpnState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What each endpoint of a VPN takes of the quota and of the heap, as of the last entry. An endpoint's dead letters count as its own, and so
 * do the messages that its replay has postponed or set aside. The committer measures the endpoints that an entry has changed, and any thread
 * may read the result.
 */
public final class VpnUsage {
    /** Stands for the keys that belong to no endpoint, in place of an endpoint's id. */
    static final long VPN_KEYS = -1;

    private final VpnState state;
    private final EndpointDirectory directory;
    private final BacklogMemory memory;
    private final LongSupplier subjectHeapBytes;
    private final LongSupplier forgettableHeapBytes;
    private final DeadLetterSources deadLetters;
    private final Successors successors = new Successors();
    private final AtomicLong refreshes = new AtomicLong();

    /** What is on each endpoint that has messages. The subjects are listed as {@link VpnState#SNAPSHOTS}. */
    private final Map<Long, Footprint> contents = new ConcurrentHashMap<>();

    private volatile Footprint total = Footprint.NONE;
    private volatile double indexBytesPerMessage;
    private volatile long vpnKeyBytes;
    private final Ranking inQuota =
            new Ranking(() -> largest(endpoints(id -> causedBy(id).sizeBytes())));
    private final Ranking onHeap = new Ranking(this::largestOnHeap);
    private volatile long chargedBytes;
    private volatile long chargedForgettableBytes;
    private long chargedHolders;

    /** Something that takes bytes of a quota or of the heap. */
    record Holder(long id, String label, long bytes) {}

    /** Each refused send asks for the largest holder, so it is searched again only after as many entries and tasks as there are hundreds of endpoints. */
    private final class Ranking {
        private final Supplier<Optional<Holder>> search;
        private volatile Optional<Holder> largest = Optional.empty();
        private volatile long validThrough;

        Ranking(Supplier<Optional<Holder>> search) {
            this.search = search;
        }

        Optional<Holder> get() {
            long now = refreshes.get();
            if (now > validThrough) {
                largest = search.get();
                validThrough = now + directory.all().size() / 100;
            }
            return largest;
        }
    }

    /**
     * @param subjectHeapBytes the heap of the snapshots and delayed topic messages
     * @param forgettableHeapBytes the heap of the subjects without a snapshot
     */
    public VpnUsage(
            VpnState state,
            EndpointDirectory directory,
            BacklogMemory memory,
            LongSupplier subjectHeapBytes,
            LongSupplier forgettableHeapBytes) {
        this.state = state;
        this.directory = directory;
        this.memory = memory;
        this.deadLetters = new DeadLetterSources(state.endpoints());
        this.subjectHeapBytes = subjectHeapBytes;
        this.forgettableHeapBytes = forgettableHeapBytes;
    }

    /** Charges the recovered state to the server's memory, even beyond the limit. {@link #close} must follow. */
    public void open() {
        memory.vpns().add(this);
        state.endpoints().forEach(endpoint -> measure(endpoint.id()));
        refresh();
    }

    public void close() {
        memory.vpns().remove(this);
        charge(0, 0, 0);
    }

    /** Takes in an applied entry. Must precede {@link VpnState#reportChanged}. */
    public void committed(EntryHead head) {
        for (MessageSlot slot : head.messages()) {
            if (slot.alias() != null) {
                moved(slot);
            }
        }
        for (Effect effect : head.effects()) {
            if (effect instanceof Effect.Removed removed) {
                deadLetters.remove(removed);
            } else if (effect instanceof Effect.AttemptsCounted counted) {
                measure(counted.endpointId());
            } else if (effect instanceof Effect.ReplayEnded ended) {
                droppedBacklogs(ended.endpointId());
            } else if (effect instanceof Effect.EndpointDeleted deleted) {
                droppedBacklogs(deleted.endpointId());
            }
        }
        state.changedEndpoints().forEach(endpoint -> measure(endpoint.id()));
        refresh();
    }

    /** Takes in what can change without an entry: the subjects and the log's index. */
    public void refresh() {
        measure(VpnState.SNAPSHOTS);
        long indexBytes = HeapCosts.ofIndex(state, total.messages());
        indexBytesPerMessage = (double) indexBytes / Math.max(1, total.messages());
        vpnKeyBytes = HeapCosts.ofVpnKeys(state);
        charge(total.heapBytes() + indexBytes + vpnKeyBytes, forgettableHeapBytes.getAsLong(), contents.size());
        refreshes.incrementAndGet();
    }

    private void moved(MessageSlot slot) {
        for (Placement placement : slot.placements()) {
            EndpointState queue = state.endpoint(placement.endpointId());
            if (queue != null) {
                deadLetters.add(queue, slot);
            }
        }
    }

    private void droppedBacklogs(long endpointId) {
        EndpointState endpoint = state.endpoint(endpointId);
        deadLetters.keepOnly(endpointId, endpoint == null ? List.of() : endpoint.publishedGenerations());
        measure(endpointId);
    }

    private void measure(long endpointId) {
        EndpointState endpoint = state.endpoint(endpointId);
        Footprint now = endpoint == null ? Footprint.NONE : footprintOf(endpoint);
        Footprint before = now.equals(Footprint.NONE) ? contents.remove(endpointId) : contents.put(endpointId, now);
        Footprint sum = total.plus(now);
        total = before == null ? sum : sum.plus(before.negated());
        if (!successors.isEmpty() && of(endpointId).messages() == 0) {
            successors.emptied(endpointId);
        }
        if (endpoint == null) {
            successors.deleted(endpointId);
        }
    }

    private Footprint footprintOf(EndpointState endpoint) {
        Holdings holdings = state.ownHoldings(endpoint.id());
        long heapBytes = HeapCosts.ofEndpoint(endpoint, holdings.total(), state);
        // Snapshots have a quota of their own.
        return endpoint.id() == VpnState.SNAPSHOTS
                ? new Footprint(holdings.total(), 0, heapBytes + subjectHeapBytes.getAsLong())
                : new Footprint(holdings.total(), holdings.sizeBytes(), heapBytes);
    }

    private void charge(long bytes, long forgettableBytes, long holders) {
        memory.add(bytes - chargedBytes, forgettableBytes - chargedForgettableBytes, holders - chargedHolders);
        chargedBytes = bytes;
        chargedForgettableBytes = forgettableBytes;
        chargedHolders = holders;
    }

    public BacklogMemory memory() {
        return memory;
    }

    public DeadLetterSources deadLetters() {
        return deadLetters;
    }

    Successors successors() {
        return successors;
    }

    /** Returns how much heap this VPN must free by forgetting subjects without a snapshot. */
    public long excessSubjectBytes() {
        return memory.excessOf(chargedForgettableBytes);
    }

    /** Unlike the VPN's quota, this counts the backlogs that replays have set aside, because a cancellation brings them back. */
    public long sizeBytes() {
        return total.sizeBytes();
    }

    /** Returns an endpoint's contents and its dead letters. */
    Footprint of(long endpointId) {
        return contentsOf(endpointId).plus(deadLetters.ofOrigin(endpointId));
    }

    Footprint contentsOf(long endpointId) {
        return contents.getOrDefault(endpointId, Footprint.NONE);
    }

    /** Returns the contents of an endpoint that a consumer can still receive. */
    Footprint waiting(long endpointId, ConsumerProgress progress) {
        Footprint all = contentsOf(endpointId);
        long messages = all.messages() - progress.heldMessages();
        return messages <= 0
                ? Footprint.NONE
                : new Footprint(
                        messages, all.sizeBytes() - progress.heldBytes(), all.heapBytes() * messages / all.messages());
    }

    long heapBytes(Footprint footprint) {
        return footprint.heapBytes() + (long) (footprint.messages() * indexBytesPerMessage);
    }

    Optional<Holder> largestInQuota() {
        return inQuota.get();
    }

    /** Like {@link #largestOnHeap}, but cheap enough for each refused send. */
    Optional<Holder> recentlyLargestOnHeap() {
        return onHeap.get();
    }

    /** Returns the VPN that takes most of the server's heap, unless it is this one. */
    Optional<Holder> largerVpn() {
        return largest(memory.vpns().stream()
                .filter(other -> other != this && other.chargedBytes > chargedBytes)
                .map(other ->
                        new Holder(0, "VPN '" + other.directory.vpn().row().name() + "'", other.chargedBytes)));
    }

    /** Returns the endpoint whose dead letters take most of a queue. */
    Optional<Holder> largestSourceOf(long queueId) {
        return largest(endpoints(id -> deadLetters.bytesFrom(id, queueId)));
    }

    Optional<Holder> largestOnHeap() {
        return largest(Stream.concat(
                endpoints(id -> heapBytes(causedBy(id))),
                Stream.of(
                        new Holder(VpnState.SNAPSHOTS, "the table of subjects", heapBytes(of(VpnState.SNAPSHOTS))),
                        new Holder(VPN_KEYS, "the table of duplicate ids and schedule keys", vpnKeyBytes))));
    }

    /** A dead message queue is not blamed for the dead letters of endpoints that still exist. */
    private Footprint causedBy(long endpointId) {
        return of(endpointId)
                .plus(deadLetters
                        .on(endpointId, origin -> directory.byId(origin) != null)
                        .negated());
    }

    private Stream<Holder> endpoints(LongUnaryOperator bytesById) {
        return directory.all().stream()
                .map(endpoint -> new Holder(endpoint.id(), endpoint.label(), bytesById.applyAsLong(endpoint.id())));
    }

    private static Optional<Holder> largest(Stream<Holder> holders) {
        return holders.filter(holder -> holder.bytes() > 0).max(Comparator.comparingLong(Holder::bytes));
    }
}
