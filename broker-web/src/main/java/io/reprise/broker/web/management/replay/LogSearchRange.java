package io.reprise.broker.web.management.replay;

import io.reprise.broker.model.replay.LogSelection;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.replay.ReplayLogStatus;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.web.request.Problems;
import io.reprise.broker.web.request.QueryParameters;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** The period and the topics within which a list of the replay log searches. Both ends of the period are inclusive. */
record LogSearchRange(Optional<Instant> from, Optional<Instant> to, List<TopicFilter> filters) {
    static final String FROM = "receivedFrom";
    static final String TO = "receivedTo";

    static LogSearchRange read(QueryParameters query, InstantSource clock, Problems problems) {
        Optional<Instant> from = LogParameters.time(query, FROM, clock, problems);
        Optional<Instant> to = LogParameters.endTime(query, TO, clock, problems);
        if (from.isPresent() && to.filter(from.get()::isAfter).isPresent()) {
            problems.addInvalid("parameter " + TO, "before " + FROM, "at or after it");
        }
        return new LogSearchRange(from, to, LogParameters.filters(query, problems));
    }

    boolean isWholeLog() {
        return from.isEmpty() && to.isEmpty() && filters.isEmpty();
    }

    LogSelection resolve(ReplayLog log) {
        return new LogSelection(
                from.map(log::beforeTime).orElse(0L),
                to.map(time -> log.beforeTime(time.plusMillis(1))).orElse(Long.MAX_VALUE),
                filters);
    }

    /** Says so if the period begins before the log does, because an empty result would suggest that nothing had happened. */
    List<String> warnings(ReplayLog log) {
        ReplayLogStatus status = log.status();
        Instant reach = Instant.ofEpochMilli(Math.max(status.trimmedBeforeMillis(), status.createdMillis()));
        return from.or(() -> to).filter(reach::isAfter).isPresent()
                ? List.of("The replay log reaches back only to " + reach + ".")
                : List.of();
    }
}
