package io.reprise.broker.web.live;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.web.request.Problems;
import io.reprise.broker.web.request.QueryParameters;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The query parameters of a request on a subject (topic): {@code subject}, {@code vpn}, {@code token}, and those specific to the path. The
 * server has already used {@code token} for authentication. Errors are collected and reported together. Not thread-safe.
 */
final class SubjectQuery {
    private static final String SUBJECT = "subject";
    private static final Set<String> COMMON_PARAMETERS = Set.of(SUBJECT, "vpn", "token");

    private final QueryParameters parameters;
    private final Problems problems = new Problems();

    private SubjectQuery(MultivaluedMap<String, String> query, Set<String> pathSpecificNames, Set<String> repeatable) {
        Set<String> known = new HashSet<>(COMMON_PARAMETERS);
        known.addAll(pathSpecificNames);
        parameters = QueryParameters.read(query, known, repeatable, problems);
    }

    static SubjectQuery forSingleSubject(MultivaluedMap<String, String> query, Set<String> pathSpecificNames) {
        return new SubjectQuery(query, pathSpecificNames, Set.of());
    }

    static SubjectQuery forMultipleSubjects(MultivaluedMap<String, String> query, Set<String> pathSpecificNames) {
        return new SubjectQuery(query, pathSpecificNames, Set.of(SUBJECT));
    }

    Problems problems() {
        return problems;
    }

    String vpn() {
        String name = parameters.get("vpn");
        return name == null ? Broker.DEFAULT_VPN : name;
    }

    /** Returns the subject as the client wrote it, for responses, or an empty string if it is missing. */
    String subjectText() {
        String text = parameters.get(SUBJECT);
        return text == null ? "" : text;
    }

    /** Returns the single subject, or empty if it is missing or invalid. */
    Optional<TopicName> subject() {
        return subjects().stream().findFirst().flatMap(text -> problems.parse(() -> SubjectText.subject(text)));
    }

    /** Returns all subjects as the client wrote them. Records a problem if there is none. */
    List<String> subjects() {
        List<String> texts = parameters.all(SUBJECT);
        if (texts.isEmpty()) {
            problems.add(ErrorCode.MISSING_PARAMETER, "parameter subject is missing; allowed: a topic");
        }
        return texts;
    }

    @Nullable
    String text(String name) {
        return parameters.get(name);
    }

    /** Returns an integer from 0 to {@code max}, or empty if the parameter is absent or invalid. */
    Optional<Long> number(String name, long max) {
        return Optional.ofNullable(parameters.get(name))
                .flatMap(text -> problems.parseNumber("parameter " + name, text, max));
    }

    Optional<Long> millis(String name, long max) {
        return parameters.quantity(name, "ms", 0, max, problems);
    }

    boolean flag(String name) {
        return parameters.flag(name, problems);
    }

    /** Reads a parameter with two allowed values. Returns true if it is absent or equals {@code first}. */
    boolean isFirstChoice(String name, String first, String second) {
        return parameters.oneOf(name, problems, first, second).orElse(first).equals(first);
    }

    /** Returns the position given by {@code seq} and {@code epoch} (which changes when the numbering restarts); empty if absent. */
    Optional<SubjectPosition> position() {
        Optional<Long> epoch = number("epoch", Long.MAX_VALUE);
        Optional<Long> seq = number("seq", Long.MAX_VALUE);
        if ((parameters.get("epoch") == null) != (parameters.get("seq") == null)) {
            problems.add(
                    ErrorCode.MISSING_PARAMETER,
                    "parameters epoch and seq: only one is given; allowed: both or neither");
        }
        return epoch.flatMap(e -> seq.map(s -> new SubjectPosition(e, s)));
    }
}
