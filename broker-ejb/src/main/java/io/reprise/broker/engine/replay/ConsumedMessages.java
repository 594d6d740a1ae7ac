package io.reprise.broker.engine.replay;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.log.CommitRange;
import io.reprise.broker.engine.log.RollForward;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.format.FormatLevel;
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
 * @param missing the number of the others
 * @param unrecordedBeforeMillis the start of the record if the period begins before it; otherwise 0
 * @param rollForward null unless the period begins at a restore point
 */
record ConsumedMessages(
        ConsumedPeriod period,
        CommitRange commits,
        Roaring64Bitmap logged,
        long missing,
        long unrecordedBeforeMillis,
        @Nullable RollForward rollForward) {

    /** Reads the record. Blocks on the database. */
    static ConsumedMessages find(
            VpnCore core, RestorePointCatalog points, EndpointConfig endpoint, ConsumedPeriod period) {
        core.formatLevel().require(FormatLevel.TWO, "A replay of consumed messages");
        try {
            return period.restorePoint().isEmpty()
                    ? betweenTimes(core, endpoint, period)
                    : sincePoint(core, endpoint, period, points.require(period.restorePoint()));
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
        return of(core, period, found, isTooEarly ? beginMillis : 0, null);
    }

    private static ConsumedMessages sincePoint(
            VpnCore core, EndpointConfig endpoint, ConsumedPeriod period, StoredPoint point) {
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
        return of(core, period, found, beginMillis, rollForward);
    }

    /** A replay that takes over the work of an unfinished one continues its recovery. A point in between then misses nothing. */
    private static long recoveryBegin(EndpointReplay previous, StoredPoint point, long lastCommitNo) {
        RollForward unfinished = previous.state() == ReplayState.COMPLETE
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
            @Nullable RollForward rollForward) {
        Roaring64Bitmap logged = new LogReader(core.store(), core.entries()).loggedAmong(found.msgIds());
        long missing = found.msgIds().getLongCardinality() - logged.getLongCardinality();
        return new ConsumedMessages(period, found.commits(), logged, missing, unrecordedBeforeMillis, rollForward);
    }

    private static long logCreatedMillis(VpnCore core) {
        ReplayLogConfig config = core.directory().replayLog();
        return config == null ? core.clock().millis() : config.createdMillis();
    }

    /** Throws if the replay would lack messages, unless the request accepts that. */
    ConsumedMessages requireNoGap(EndpointConfig endpoint) {
        List<String> gaps = new ArrayList<>();
        if (unrecordedBeforeMillis != 0) {
            gaps.add("acknowledgements are recorded only from " + Instant.ofEpochMilli(unrecordedBeforeMillis));
        }
        if (missing > 0) {
            gaps.add("the replay log lacks " + missing + " of the " + (missing + logged.getLongCardinality())
                    + " consumed messages");
        }
        if (gaps.isEmpty() || period.acceptGap()) {
            return this;
        }
        throw BrokerException.refused(
                ErrorCode.INVALID_PARAMETER,
                "replay of " + endpoint.label(),
                String.join(", and ", gaps),
                (rollForward == null ? "another period" : "a later restore point")
                        + ", or acceptGap=true to replay the rest");
    }

    /** Narrows a plan for the whole log to these messages. If there are none, its range is empty and at the end of the log. */
    ReplayPlan narrow(ReplayPlan whole) {
        boolean isEmpty = logged.isEmpty();
        return new ReplayPlan(
                whole.endpointId(),
                whole.replayId(),
                isEmpty ? Long.MAX_VALUE : logged.first() - 1,
                isEmpty || period.acceptGap() ? OptionalLong.empty() : OptionalLong.of(logged.first()),
                isEmpty ? Long.MAX_VALUE : logged.last(),
                whole.ratePerSecond(),
                whole.scope().consumedIn(commits).rollingForward(rollForward),
                whole.byClient());
    }
}
