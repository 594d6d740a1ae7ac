package io.reprise.broker.engine.erasure;

import io.reprise.broker.engine.log.DelayedSlots;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.erasure.ErasurePlace;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.roaringbitmap.RoaringBitmap;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/** What a job stores in its row. Every step can be repeated from an older record. Not thread-safe. */
final class JobRecord {
    private static final int FORMAT = 1;

    /** The steps of a round, in order. The ordinals are stored. */
    enum Phase {
        WILLS,
        SEARCH,
        REMOVE,
        SEARCH_HISTORY,
        SCRUB_HISTORY,
        SCRUB_LOG,
        SLOTS,
        COMPLETE
    }

    /**
     * Who asked, and where the log ended then.
     *
     * @param hadDelayed whether any message was waiting to be published to live subscribers
     */
    record Request(String requestedBy, long timeMillis, long commitNo, long lastMsgId, boolean hadDelayed) {
        static Request at(VpnState state, String requestedBy, long nowMillis) {
            return new Request(
                    requestedBy,
                    Math.max(nowMillis, state.lastTimeMillis()),
                    state.lastCommitNo(),
                    state.lastMsgId(),
                    Arrays.stream(state.snapshots().laneNumbers()).anyMatch(lane -> lane == DelayedSlots.LANE));
        }
    }

    final Request request;
    final Map<ErasurePlace, Long> counts = new EnumMap<>(ErasurePlace.class);
    /** The messages found in this round, with their dead letters and copies. */
    final Roaring64NavigableMap msgIds = new Roaring64NavigableMap();
    /** Those that an endpoint may still hold. */
    final Roaring64NavigableMap held = new Roaring64NavigableMap();
    /** The log entries to scrub. */
    final Roaring64NavigableMap commitNos = new Roaring64NavigableMap();
    /** The checksums of the matching wills and uncommitted messages at the request, which may get an id later. */
    final RoaringBitmap pending = new RoaringBitmap();
    /** The checksums of this round's messages that may be stored a second time, for live subscribers or an MQTT session. */
    final RoaringBitmap copiedLive = new RoaringBitmap();

    Criteria criteria;
    Phase phase = Phase.WILLS;
    long scannedCommitNo;
    /** The log's last entry when the search reached the request. */
    long searchEndCommitNo;
    /** The entry after which the next round searches, if this one is full; otherwise 0. */
    long nextRoundCommitNo;

    long matchedMsgs;
    long unreadable;
    long completedMillis;
    /** The warning about the first message that only a property's type kept from matching. It is not stored. */
    String nearMiss = "";

    JobRecord(Request request, Criteria criteria) {
        this.request = request;
        this.criteria = criteria;
        for (ErasurePlace place : ErasurePlace.values()) {
            counts.put(place, 0L);
        }
    }

    void count(ErasurePlace place, long messages) {
        counts.merge(place, messages, Long::sum);
    }

    /** Counts a message that has no id yet. */
    void addPending(ErasurePlace place, int crc32c) {
        pending.add(crc32c);
        count(place, 1);
        matchedMsgs++;
    }

    /** Whether this round takes no more messages, apart from copies of those that it has. */
    boolean isFull() {
        return nextRoundCommitNo != 0;
    }

    /** Starts the next round, or completes the job and forgets all that describes the messages. */
    void endRound(long nowMillis) {
        idSets().forEach(Roaring64NavigableMap::clear);
        copiedLive.clear();
        phase = isFull() ? Phase.SEARCH : Phase.COMPLETE;
        scannedCommitNo = nextRoundCommitNo;
        nextRoundCommitNo = 0;
        if (phase == Phase.COMPLETE) {
            criteria = Criteria.NONE;
            pending.clear();
            completedMillis = Math.max(nowMillis, request.timeMillis());
        }
    }

    byte[] encode() {
        WireWriter out = new WireWriter(256).writeByte(FORMAT).writeString(request.requestedBy());
        out.writeVarLong(request.timeMillis()).writeVarLong(request.commitNo());
        out.writeVarLong(request.lastMsgId()).writeByte(request.hadDelayed() ? 1 : 0);
        EntryCodec.writeIds(
                out,
                criteria.msgIds.stream().mapToLong(Long::longValue).sorted().toArray());
        out.writeString(criteria.selectorText).writeString(criteria.filterText).writeByte(phase.ordinal());
        out.writeVarLong(scannedCommitNo).writeVarLong(searchEndCommitNo).writeVarLong(nextRoundCommitNo);
        out.writeVarLong(matchedMsgs).writeVarLong(unreadable).writeVarLong(completedMillis);
        out.writeVarInt(counts.size());
        counts.values().forEach(out::writeVarLong);
        for (Roaring64NavigableMap ids : idSets()) {
            EntryCodec.writeIds(out, ids.toArray());
        }
        for (RoaringBitmap checksums : List.of(pending, copiedLive)) {
            out.writeVarInt(checksums.getCardinality());
            checksums.stream().forEach(out::writeInt);
        }
        return out.writeInt(EntryCodec.crc32c(out.toByteArray(), 0, out.size())).toByteArray();
    }

    static JobRecord decode(byte[] content) {
        if (!EntryCodec.isIntact(content) || content[0] != FORMAT) {
            throw new MalformedWireException("its checksum does not match, or its format is unknown");
        }
        WireReader in = new WireReader(content, 1, content.length - 1 - Integer.BYTES);
        Request request =
                new Request(in.readString(), in.readVarLong(), in.readVarLong(), in.readVarLong(), in.readByte() != 0);
        Set<Long> named = Arrays.stream(EntryCodec.readIds(in)).boxed().collect(Collectors.toSet());
        JobRecord job = new JobRecord(request, new Criteria(in.readString(), in.readString(), named));
        job.phase = Phase.values()[in.readByte()];
        job.scannedCommitNo = in.readVarLong();
        job.searchEndCommitNo = in.readVarLong();
        job.nextRoundCommitNo = in.readVarLong();
        job.matchedMsgs = in.readVarLong();
        job.unreadable = in.readVarLong();
        job.completedMillis = in.readVarLong();
        List.of(ErasurePlace.values()).subList(0, in.readCount()).forEach(place -> job.count(place, in.readVarLong()));
        job.idSets().forEach(ids -> ids.add(EntryCodec.readIds(in)));
        for (RoaringBitmap checksums : List.of(job.pending, job.copiedLive)) {
            for (int left = in.readCount(); left > 0; left--) {
                checksums.add(in.readInt());
            }
        }
        in.requireEnd();
        return job;
    }

    private List<Roaring64NavigableMap> idSets() {
        return List.of(msgIds, held, commitNos);
    }
}
