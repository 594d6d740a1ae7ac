package io.reprise.broker.web.management.replay;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.replay.ReplayLogStatus;
import io.reprise.broker.model.replay.ReplayTime;
import io.reprise.broker.web.request.Problems;
import io.reprise.broker.web.request.QueryParameters;
import io.reprise.broker.web.semp.SempCall;
import io.reprise.broker.web.semp.SempResponses;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A histogram of the logged messages over time, in buckets of whole seconds. */
final class LogTimeline {
    private static final int DEFAULT_BUCKETS = 60;
    private static final int MAX_BUCKETS = 500;

    private LogTimeline() {}

    static Response respond(SempCall call, ReplayLog log, InstantSource clock) {
        Problems problems = new Problems();
        QueryParameters query =
                QueryParameters.read(call.parameters(), Set.of("fromTime", "toTime", "buckets"), problems);
        int buckets = query.positiveInt("buckets", MAX_BUCKETS, problems).orElse(DEFAULT_BUCKETS);
        problems.throwIfAny();

        ReplayLogStatus status = log.status();
        long to = seconds(query, "toTime", clock).orElse(clock.instant().getEpochSecond());
        long oldest = status.messages() == 0 ? to : status.oldestTimeMillis() / 1_000;
        long from = seconds(query, "fromTime", clock).orElse(Math.min(oldest, to));
        if (from > to) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER, "parameter fromTime", from, "not after toTime, " + to);
        }
        long width = (to - from) / buckets + 1;
        List<Long> counts = new ArrayList<>();
        for (long start = from; start <= to; start += width) {
            counts.add(log.count(Instant.ofEpochSecond(start), Instant.ofEpochSecond(Math.min(start + width, to + 1))));
        }
        return SempResponses.done(call, Map.of("fromTime", from, "bucketSeconds", width, "msgCounts", counts));
    }

    private static Optional<Long> seconds(QueryParameters query, String name, InstantSource clock) {
        return Optional.ofNullable(query.get(name))
                .map(text -> ReplayTime.parse("parameter " + name, text)
                        .resolve(clock)
                        .getEpochSecond());
    }
}
