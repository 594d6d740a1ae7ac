package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.CommitRange;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.replay.point.StoredPoint;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryRisk;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.store.RecoveryRow;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A recovery, and the encoding of its row [LOG.md L46]. {@code STOPPING} is stored as {@code STOPPED}.
 *
 * @param commits from its first to its last commit, which is {@link Long#MAX_VALUE} until it ends
 * @param generations by endpoint id, the generation of its replay; 0 before the redo
 * @param supersededCommitNos by endpoint id, the commit at which a redo from an older point took up its {@link LostWork}
 */
record StoredRecovery(
        long id,
        RecoveryRequest request,
        long timeMillis,
        CommitRange commits,
        Map<Long, Integer> generations,
        Progress progress,
        Map<Long, Long> supersededCommitNos,
        FreshStart freshStart)
        implements RedoRecord {

    private static final int FORMAT = 1;

    /** @param reason while it is redoing, what it will lack */
    record Progress(
            RecoveryState state,
            long total,
            long redone,
            long skipped,
            long missing,
            String reason,
            DifferingSends differing,
            List<RecoveryRisk> risks) {
        static final Progress STOPPED = new Progress(RecoveryState.STOPPED, 0, 0, 0, 0, "");

        Progress(RecoveryState state, long total, long redone, long skipped, long missing, String reason) {
            this(state, total, redone, skipped, missing, reason, DifferingSends.NONE, List.of());
        }

        Progress become(RecoveryState next, String why) {
            return new Progress(next, total, redone, skipped, missing, why, differing, risks);
        }

        Progress withCounts(long nowRedone, long nowSkipped) {
            return new Progress(state, total, nowRedone, nowSkipped, missing, reason, differing, risks);
        }

        Progress withDiffering(DifferingSends found) {
            return new Progress(state, total, redone, skipped, missing, reason, found, risks);
        }

        /** Adds risks. */
        Progress withRisks(List<RecoveryRisk> more) {
            return replacingRisks(RiskLists.join(risks, more));
        }

        Progress replacingRisks(List<RecoveryRisk> all) {
            return new Progress(state, total, redone, skipped, missing, reason, differing, all);
        }

        /** Differing sends are no success. They leave no {@link LostWork}, however, so the stored state can be {@code COMPLETE}. */
        RecoveryState reportedState() {
            return differing.transactions() > 0 ? RecoveryState.INCOMPLETE : state;
        }
    }

    /** How many redone transactions sent other messages than the first time, and which message the first of them consumed. */
    record DifferingSends(long transactions, long firstMsgId) {
        static final DifferingSends NONE = new DifferingSends(0, 0);
    }

    @Override
    public Set<Long> endpointIds() {
        return generations.keySet();
    }

    @Override
    public boolean concerns(EndpointConfig endpoint) {
        return includes(endpoint) || names(endpoint);
    }

    @Override
    public boolean hasEnded() {
        return state().hasEnded();
    }

    /** The broker cannot know whether the tables were restored before a cancellation. */
    @Override
    public boolean leftWork() {
        return state() == RecoveryState.CANCELLED || state() == RecoveryState.INCOMPLETE;
    }

    @Override
    public long lossCommitNo() {
        return commits.last();
    }

    RecoveryState state() {
        return progress.state();
    }

    @Override
    public String label() {
        return "recovery " + id + " from restore point '" + request.restorePoint() + "'";
    }

    boolean includes(EndpointConfig endpoint) {
        return generations.containsKey(endpoint.id());
    }

    /** Also true for an endpoint that has taken the name of a deleted one. */
    boolean names(EndpointConfig endpoint) {
        EndpointNames names = request.endpoints();
        return (endpoint.kind() == EndpointKind.QUEUE ? names.queues() : names.topicEndpoints())
                .contains(endpoint.name());
    }

    /** @param commitNo the commit that stores the change */
    StoredRecovery with(Progress next, long commitNo) {
        return new StoredRecovery(
                id,
                request,
                timeMillis,
                next.state().hasEnded() ? new CommitRange(commits.first(), commitNo) : commits,
                generations,
                next,
                supersededCommitNos,
                freshStart);
    }

    StoredRecovery with(FreshStart next) {
        return new StoredRecovery(id, request, timeMillis, commits, generations, progress, supersededCommitNos, next);
    }

    /** Whether the restore must wait for the applications. */
    boolean awaitsStop() {
        return state() == RecoveryState.STOPPED && freshStart.isPending();
    }

    /** Whether the redo has been requested, but must not deliver yet. */
    boolean awaitsRestart() {
        return state() == RecoveryState.REDOING && freshStart.isPending();
    }

    @Override
    public StoredRecovery withSuperseded(Map<Long, Long> superseded) {
        return new StoredRecovery(id, request, timeMillis, commits, generations, progress, superseded, freshStart);
    }

    @Override
    public RecoveryRow toRow(String vpn) {
        RecoveryOptions options = request.options();
        WireWriter out = new WireWriter(128).writeByte(FORMAT).writeString(request.restorePoint());
        StoredPoint.writeAll(out, request.endpoints().queues(), out::writeString);
        StoredPoint.writeAll(out, request.endpoints().topicEndpoints(), out::writeString);
        out.writeByte(options.dropSends() ? 1 : 0)
                .writeByte(options.parallel() ? 1 : 0)
                .writeByte(options.acceptGap() ? 1 : 0)
                .writeVarInt(options.ratePerSecond());
        out.writeVarLong(timeMillis).writeVarLong(commits.first()).writeVarLong(commits.last());
        StoredPoint.writeAll(
                out,
                generations.entrySet(),
                each -> out.writeVarLong(each.getKey()).writeVarInt(each.getValue()));
        out.writeByte(state().ordinal()).writeVarLong(progress.total()).writeVarLong(progress.redone());
        out.writeVarLong(progress.skipped()).writeVarLong(progress.missing()).writeString(progress.reason());
        StoredPoint.writeAll(
                out,
                supersededCommitNos.entrySet(),
                each -> out.writeVarLong(each.getKey()).writeVarLong(each.getValue()));
        if (!progress.risks().isEmpty()
                || !progress.differing().equals(DifferingSends.NONE)
                || !freshStart.equals(FreshStart.NONE)
                || options.batchSize() > 0) {
            writeFindings(out);
        }
        out.writeInt(EntryCodec.crc32c(out.toByteArray(), 0, out.size()));
        return new RecoveryRow(vpn, id, out.toByteArray());
    }

    private void writeFindings(WireWriter out) {
        out.writeVarLong(progress.differing().transactions())
                .writeVarLong(progress.differing().firstMsgId());
        StoredPoint.writeAll(
                out,
                progress.risks(),
                risk -> out.writeByte(risk.kind().ordinal())
                        .writeString(risk.subject())
                        .writeString(risk.text()));
        int batchSize = request.options().batchSize();
        if (!freshStart.equals(FreshStart.NONE) || batchSize > 0) {
            freshStart.write(out);
        }
        if (batchSize > 0 || freshStart.vpnOnly()) {
            out.writeVarInt(batchSize);
        }
        if (freshStart.vpnOnly()) {
            markVpnOnly(out);
        }
    }

    private static void markVpnOnly(WireWriter out) {
        out.writeByte(1);
    }

    private StoredRecovery readFindings(WireReader in) {
        Progress found = progress.withDiffering(new DifferingSends(in.readVarLong(), in.readVarLong()))
                .withRisks(StoredPoint.readAll(
                        in,
                        () -> new RecoveryRisk(
                                RecoveryRisk.Kind.values()[in.readByte()], in.readString(), in.readString())));
        FreshStart restarts = in.hasMore() ? FreshStart.read(in) : FreshStart.NONE;
        RecoveryOptions options = request.options().inBatchesOf(in.hasMore() ? in.readVarInt() : 0);
        return new StoredRecovery(
                id,
                new RecoveryRequest(request.restorePoint(), request.endpoints(), options),
                timeMillis,
                commits,
                generations,
                found,
                supersededCommitNos,
                restarts.withVpnOnly(in.hasMore() && in.readByte() == 1));
    }

    /** A damaged row becomes a failed recovery without endpoints, which can be cancelled. */
    static StoredRecovery of(RecoveryRow row) {
        if (!EntryCodec.isIntact(row.content()) || row.content()[0] != FORMAT) {
            return new StoredRecovery(
                    row.recoveryId(),
                    new RecoveryRequest("", EndpointNames.ALL, RecoveryOptions.KEEP_SENDS),
                    0,
                    new CommitRange(0, Long.MAX_VALUE),
                    Map.of(),
                    Progress.STOPPED.become(RecoveryState.FAILED, "Its row in the table 'recovery' is damaged."),
                    Map.of(),
                    FreshStart.NONE);
        }
        WireReader in = new WireReader(row.content(), 1, row.content().length - 1 - Integer.BYTES);
        StoredRecovery read = new StoredRecovery(
                row.recoveryId(),
                new RecoveryRequest(
                        in.readString(),
                        new EndpointNames(
                                StoredPoint.readAll(in, in::readString), StoredPoint.readAll(in, in::readString)),
                        new RecoveryOptions(
                                in.readByte() == 1, in.readByte() == 1, in.readByte() == 1, in.readVarInt())),
                in.readVarLong(),
                new CommitRange(in.readVarLong(), in.readVarLong()),
                StoredPoint.readAll(in, () -> Map.entry(in.readVarLong(), in.readVarInt())).stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)),
                new Progress(
                        RecoveryState.values()[in.readByte()],
                        in.readVarLong(),
                        in.readVarLong(),
                        in.readVarLong(),
                        in.readVarLong(),
                        in.readString()),
                StoredPoint.readAll(in, () -> Map.entry(in.readVarLong(), in.readVarLong())).stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)),
                FreshStart.NONE);
        return in.hasMore() ? read.readFindings(in) : read;
    }
}
