package io.reprise.broker.engine.replay.point;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.log.CommitRange;
import io.reprise.broker.engine.log.Redo;
import io.reprise.broker.engine.log.RollForward;
import io.reprise.broker.engine.replay.feed.AckReader;
import io.reprise.broker.engine.replay.feed.LogReader;
import io.reprise.broker.engine.replay.feed.ReplayPlan;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.replay.ConsumedPeriod;
import io.reprise.broker.model.replay.ReplayState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * The messages that an endpoint acknowledged in a {@link ConsumedPeriod}, and what a replay of them would lack [LOG.md L38].
 *
 * @param logged the published ids of those that the replay log holds
 * @param all the published ids, also of those that it lacks
 * @param unrecordedBeforeMillis the start of the record if the period begins before it; otherwise 0
 * @param rollForward null unless the period begins at a restore point
 * @param recreated whether the endpoint was created again after the point
 * @param lostWork the {@linkplain RecoveryHistory#gap gap} of the point, or empty
 */
public record ConsumedMessages(
        ConsumedPeriod period,
        CommitRange commits,
        Roaring64Bitmap logged,
        Roaring64Bitmap all,
        long unrecordedBeforeMillis,
        @Nullable RollForward rollForward,
        boolean recreated,
        String lostWork) {

    /** Reads the record. Blocks on the database. */
    public static ConsumedMessages find(
            VpnCore core, RestorePointCatalog points, EndpointConfig endpoint, ConsumedPeriod period) {
        try {
            return period.restorePoint().isEmpty()
                    ? betweenTimes(core, endpoint, period)
                    : sincePoint(core, endpoint, period, points);
        } catch (StoreUnavailableException e) {
            throw e.readFailure("the record of acknowledgements");
        }
    }

    private static ConsumedMessages betweenTimes(VpnCore core, EndpointConfig endpoint, ConsumedPeriod period) {
        long logCreatedMillis = logCreatedMillis(core);
        long marginMillis = ConsumedPeriod.MARGIN.toMillis();
        long afterMillis = period.after().map(Instant::toEpochMilli).orElse(0L);
        long throughMillis = period.before()
                .filter(core.clock().instant()::isAfter)
                .map(time -> time.toEpochMilli() + marginMillis)
                .orElse(Long.MAX_VALUE);
        AckReader.Found found = new AckReader(core)
                .between(endpoint.id(), Math.max(logCreatedMillis, afterMillis - marginMillis), throughMillis);
        long beginMillis = Math.max(logCreatedMillis, found.completeFromMillis());
        boolean isTooEarly = (period.after().isPresent() ? afterMillis : throughMillis) < beginMillis;
        return of(core, period, found, isTooEarly ? beginMillis : 0, null, false, "");
    }

    private static ConsumedMessages sincePoint(
            VpnCore core, EndpointConfig endpoint, ConsumedPeriod period, RestorePointCatalog points) {
        StoredPoint point = points.require(period.restorePoint());
        points.recoveries().requireTakenOutside(point, endpoint);
        EndpointReplay previous = core.dispatchOf(endpoint).storedSummary().replay();
        if (previous.state().isRunning() && point.wasTakenDuring(previous) && !period.acceptGap()) {
            throw BrokerException.refused(
                    ErrorCode.NOT_ALLOWED,
                    "replay of " + endpoint.label() + " from " + point.label(),
                    "the point was taken during a replay that is still running, whose remaining messages would be lost",
                    "a restore after that replay has completed, an earlier point, or acceptGap=true");
        }
        long lastCommitNo = core.summary().lastCommitNo();

        RollForward rollForward = new RollForward(
                point.commitNo(),
                recoveryBegin(previous, point, lastCommitNo),
                point.position().savedOn(endpoint.id()));
        AckReader.Found found =
                new AckReader(core).in(endpoint.id(), new CommitRange(point.commitNo() + 1, lastCommitNo), rollForward);
        long beginMillis = Math.max(
                found.completeFromMillis(), point.belongsTo(core.directory().replayLog()) ? 0 : logCreatedMillis(core));
        boolean recreated = points.coverage().wasRecreated(point, endpoint);
        return of(
                core,
                period,
                found,
                recreated ? Math.max(beginMillis, endpoint.createdMillis()) : beginMillis,
                rollForward,
                recreated,
                points.recoveries().gap(point, endpoint).orElse(""));
    }

    /** A replay that takes over the work of an unfinished one continues its recovery. A point in between then misses nothing. */
    private static long recoveryBegin(EndpointReplay previous, StoredPoint point, long lastCommitNo) {
        // No point lies within a stored recovery.
        RollForward unfinished =
                previous.state() == ReplayState.COMPLETE || previous.scope().isRecovery()
                        ? null
                        : previous.scope().rollForward();
        return unfinished != null && point.commitNo() < unfinished.beganCommitNo()
                ? unfinished.beganCommitNo()
                : lastCommitNo + 1;
    }

    private static ConsumedMessages of(
            VpnCore core,
            ConsumedPeriod period,
            AckReader.Found found,
            long unrecordedBeforeMillis,
            @Nullable RollForward rollForward,
            boolean recreated,
            String lostWork) {
        Roaring64Bitmap logged = new LogReader(core.store(), core.entries()).loggedAmong(found.msgIds());
        return new ConsumedMessages(
                period,
                found.commits(),
                logged,
                found.msgIds(),
                unrecordedBeforeMillis,
                rollForward,
                recreated,
                lostWork);
    }

    /** Returns the ids of the erased messages in the replay log. */
    public static Roaring64Bitmap erased(VpnCore core) {
        Roaring64Bitmap erased = new Roaring64Bitmap();
        core.submitToCommitter(state -> state.keys().forEachErased(erased::addLong))
                .await()
                .orThrow();
        return erased;
    }

    private static long logCreatedMillis(VpnCore core) {
        ReplayLogConfig config = core.directory().replayLog();
        return config == null ? core.clock().millis() : config.createdMillis();
    }

    /** Returns how many of them the replay log lacks. */
    public long missing() {
        return all.getLongCardinality() - logged.getLongCardinality();
    }

    /** Says what a replay would lack; empty if nothing. */
    public String gap() {
        List<String> gaps = new ArrayList<>();
        if (recreated) {
            gaps.add("it was deleted and created again after the point, so its earlier work cannot be redone");
        }
        if (!lostWork.isEmpty()) {
            gaps.add(lostWork);
        }
        if (unrecordedBeforeMillis != 0) {
            gaps.add("acknowledgements are recorded only from " + Instant.ofEpochMilli(unrecordedBeforeMillis));
        }
        if (missing() > 0) {
            gaps.add(
                    "the replay log lacks " + missing() + " of the " + all.getLongCardinality() + " consumed messages");
        }
        return String.join(", and ", gaps);
    }

    /** Throws if the replay would lack messages, unless the request accepts that. */
    public ConsumedMessages requireNoGap(EndpointConfig endpoint) {
        if (gap().isEmpty() || period.acceptGap()) {
            return this;
        }
        throw BrokerException.refused(
                ErrorCode.INVALID_PARAMETER,
                "replay of " + endpoint.label(),
                gap(),
                (rollForward == null ? "another period" : "a later restore point")
                        + ", or acceptGap=true to replay the rest");
    }

    /** Narrows a plan for the whole log to these messages. If there are none, its range is empty and at the end of the log. */
    public ReplayPlan narrow(ReplayPlan whole, @Nullable Redo redo) {
        boolean isEmpty = logged.isEmpty();
        return new ReplayPlan(
                whole.endpointId(),
                whole.replayId(),
                isEmpty ? Long.MAX_VALUE : logged.first() - 1,
                isEmpty || period.acceptGap() ? OptionalLong.empty() : OptionalLong.of(logged.first()),
                isEmpty ? Long.MAX_VALUE : logged.last(),
                whole.ratePerSecond(),
                whole.scope().consumedIn(commits).rollingForward(rollForward).redoing(redo),
                whole.byClient());
    }
}
