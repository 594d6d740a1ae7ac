package io.reprise.broker.web.live;

import io.reprise.broker.model.live.MirrorPosition;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.web.broker.BrokerSource;
import io.reprise.broker.web.request.RequestTarget;
import io.reprise.broker.web.security.Callers;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The parameters of a request for an event stream. Immutable. */
record StreamQuery(String vpn, FrameSource.Request subscription) {
    /** The limit per request and per WebSocket. */
    static final int MAX_SUBJECTS = 100;

    static final long MAX_CONFLATION_MILLIS = 3_600_000;

    private static final Set<String> PARAMETERS = Set.of("history", "conflate", "mirror");

    /** Throws a {@code BrokerException} if the request is invalid. */
    static StreamQuery read(HttpServletRequest request, BrokerSource source) {
        RequestTarget.requireUtf8("query", request.getQueryString());
        SubjectQuery query = SubjectQuery.forMultipleSubjects(parameters(request), PARAMETERS);
        List<String> subjects = query.subjects();
        List<TopicFilter> filters = subjects.stream()
                .flatMap(text -> query.problems().parse(() -> SubjectText.filter(text)).stream())
                .toList();
        if (subjects.size() > MAX_SUBJECTS) {
            query.problems()
                    .addInvalid("parameter subject", subjects.size() + " times", "1–" + MAX_SUBJECTS + " times");
        }
        long history = query.number("history", Integer.MAX_VALUE).orElse(0L);
        Duration conflation = Duration.ofMillis(
                query.millis("conflate", MAX_CONFLATION_MILLIS).orElse(0L));
        if (query.flag("mirror")) {
            if (history > 0) {
                query.problems().addInvalid("parameters mirror and history", "both", "one of them");
            }
            MirrorPosition after =
                    lastEventId(request, query, MirrorPosition::parse).orElse(null);
            query.problems().throwIfAny();
            return new StreamQuery(query.vpn(), MirrorFrames.request(filters, after, conflation));
        }
        Optional<ReplicationGroupMsgId> last = lastEventId(request, query, ReplicationGroupMsgId::parse);
        query.problems().throwIfAny();
        // A user without a role in the VPN must not learn whether it exists.
        Callers.admit(source.broker(), request, query.vpn());
        long origin = source.broker().administration(query.vpn()).vpn().origin();
        StreamStart start =
                last.map(position -> StreamStart.after(position, origin)).orElseGet(() -> StreamStart.history(history));
        return new StreamQuery(query.vpn(), StreamFrames.request(filters, start, conflation, origin));
    }

    /** The header takes precedence over {@code history}, because a reconnecting browser repeats its URL. */
    private static <P> Optional<P> lastEventId(
            HttpServletRequest request, SubjectQuery query, Function<String, P> parser) {
        String text = request.getHeader("Last-Event-ID");
        return text == null || text.isEmpty()
                ? Optional.empty()
                : query.problems().parse(() -> parser.apply(text));
    }

    private static MultivaluedMap<String, String> parameters(HttpServletRequest request) {
        MultivaluedMap<String, String> parameters = new MultivaluedHashMap<>();
        request.getParameterMap().forEach((name, values) -> parameters.put(name, List.of(values)));
        return parameters;
    }
}
