package io.reprise.broker.engine.replay;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.log.CommitRange;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.replay.ConsumedPeriod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * The messages that an endpoint acknowledged in a {@link ConsumedPeriod}, and what a replay of them would lack [LOG.md L38].
 *
 * @param logged the published ids of those that the replay log holds
 * @param missing the number of the others
 * @param unrecordedBeforeMillis the start of the record if the period begins before it; otherwise 0
 */
record ConsumedMessages(
        ConsumedPeriod period, CommitRange commits, Roaring64Bitmap logged, long missing, long unrecordedBeforeMillis) {

    /** Reads the record. Blocks on the database. */
    static ConsumedMessages find(VpnCore core, LogReader log, EndpointConfig endpoint, ConsumedPeriod period) {
        core.formatLevel().require(FormatLevel.TWO, "A replay of consumed messages");
        ReplayLogConfig config = core.directory().replayLog();
        long logCreatedMillis = config == null ? core.clock().millis() : config.createdMillis();
        long marginMillis = ConsumedPeriod.MARGIN.toMillis();
        long afterMillis = period.after().map(Instant::toEpochMilli).orElse(0L);
        long throughMillis = period.before()
                .filter(core.clock().instant()::isAfter)
                .map(time -> time.toEpochMilli() + marginMillis)
                .orElse(Long.MAX_VALUE);
        try {
            AckReader.Found found = new AckReader(core, endpoint.id())
                    .between(Math.max(logCreatedMillis, afterMillis - marginMillis), throughMillis);
            Roaring64Bitmap logged = log.loggedAmong(found.msgIds());
            long beginMillis = Math.max(logCreatedMillis, found.completeFromMillis());
            boolean isTooEarly = (period.after().isPresent() ? afterMillis : throughMillis) < beginMillis;
            return new ConsumedMessages(
                    period,
                    found.commits(),
                    logged,
                    found.msgIds().getLongCardinality() - logged.getLongCardinality(),
                    isTooEarly ? beginMillis : 0);
        } catch (StoreUnavailableException e) {
            throw e.readFailure("the record of acknowledgements");
        }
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
                "another period, or acceptGap=true to replay the rest");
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
                whole.scope().consumedIn(commits),
                whole.byClient());
    }
}
