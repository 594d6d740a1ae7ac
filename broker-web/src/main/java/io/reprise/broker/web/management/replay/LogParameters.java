package io.reprise.broker.web.management.replay;

import io.reprise.broker.model.replay.ReplayTime;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.web.request.Problems;
import io.reprise.broker.web.request.QueryParameters;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Parses the query parameters that select a part of the replay log, and adds any errors to {@code problems}. Stateless. */
final class LogParameters {
    static final String TOPIC = "topic";

    private LogParameters() {}

    static Optional<Instant> time(QueryParameters query, String name, InstantSource clock, Problems problems) {
        return parse(query, name, problems).map(time -> time.resolve(clock));
    }

    static Optional<Instant> endTime(QueryParameters query, String name, InstantSource clock, Problems problems) {
        return parse(query, name, problems).map(time -> time.resolveEnd(clock));
    }

    private static Optional<ReplayTime> parse(QueryParameters query, String name, Problems problems) {
        return Optional.ofNullable(query.get(name))
                .flatMap(text -> problems.parse(() -> ReplayTime.parse("parameter " + name, text)));
    }

    static void rejectBoth(QueryParameters query, String name, String alternative, Problems problems) {
        if (query.get(name) != null && query.get(alternative) != null) {
            problems.addInvalid("parameters " + name + " and " + alternative, "both", "one of the two");
        }
    }

    static List<TopicFilter> filters(QueryParameters query, Problems problems) {
        return query.all(TOPIC).stream()
                .flatMap(text -> problems.parse(() -> TopicFilter.of(text)).stream())
                .toList();
    }
}
