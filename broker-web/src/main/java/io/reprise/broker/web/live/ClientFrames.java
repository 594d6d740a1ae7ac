package io.reprise.broker.web.live;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.MirrorPosition;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.MessageText;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.message.TraceContext;
import io.reprise.broker.web.request.JsonFields;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Parses the frames that WebSocket clients send, and rejects unknown types and fields. Stateless. */
final class ClientFrames {
    private static final Set<String> SUBSCRIBE =
            Set.of("type", "id", "subject", "history", "conflate", "epoch", "seq", "position", "mirror");
    private static final Set<String> UNSUBSCRIBE = Set.of("type", "id", "subject");
    private static final Set<String> PUBLISH = Set.of(
            "type",
            "id",
            "subject",
            "content",
            "encoding",
            "closure",
            "retained",
            "qos",
            TraceContext.PARENT,
            TraceContext.STATE);
    private static final String TYPES = "subscribe, unsubscribe, publish";

    private ClientFrames() {}

    /** Throws a {@link BrokerException} that lists all problems if the frame is invalid. */
    static ClientFrame read(JsonFields fields) {
        String type = requiredText(fields, "type");
        fields.problems().throwIfAny();
        return switch (type) {
            case "subscribe" -> subscribe(fields);
            case "unsubscribe" -> unsubscribe(fields);
            case "publish" -> publish(fields);
            default ->
                throw BrokerException.refused(ErrorCode.INVALID_PARAMETER, "field type", "'" + type + "'", TYPES);
        };
    }

    private static ClientFrame subscribe(JsonFields fields) {
        requireKnown(fields, SUBSCRIBE);
        String subject = requiredText(fields, "subject", SubjectText::filter);
        long history = number(fields, "history", Integer.MAX_VALUE).orElse(0L);
        long conflationMillis = fields.quantity("conflate", "ms", 0, StreamQuery.MAX_CONFLATION_MILLIS)
                .orElse(0L);
        if (fields.flag("mirror").orElse(false)) {
            return mirror(fields, subject, history, Duration.ofMillis(conflationMillis));
        }
        Optional<String> position = text(fields, "position");
        position.ifPresent(text -> fields.problems().check(() -> ReplicationGroupMsgId.parse(text)));
        Optional<SubjectPosition> subjectPosition = subjectPosition(fields);
        requireOneStart(fields);
        fields.problems().throwIfAny();
        return new ClientFrame.Subscribe(
                subject,
                SubjectText.filter(subject),
                history,
                Duration.ofMillis(conflationMillis),
                position.map(ReplicationGroupMsgId::parse).orElse(null),
                subjectPosition.orElse(null));
    }

    private static ClientFrame mirror(JsonFields fields, String subject, long history, Duration conflation) {
        if (history > 0 || fields.has("epoch") || fields.has("seq")) {
            fields.problems().addInvalid("field mirror", "with history, epoch or seq", "with position or conflate");
        }
        MirrorPosition after = text(fields, "position")
                .flatMap(text -> fields.problems().parse(() -> MirrorPosition.parse(text)))
                .orElse(null);
        fields.problems().throwIfAny();
        return new ClientFrame.Mirror(
                subject, MirrorFrames.request(List.of(SubjectText.filter(subject)), after, conflation));
    }

    private static Optional<SubjectPosition> subjectPosition(JsonFields fields) {
        Optional<Long> epoch = number(fields, "epoch", Long.MAX_VALUE);
        Optional<Long> seq = number(fields, "seq", Long.MAX_VALUE);
        if (fields.has("epoch") != fields.has("seq")) {
            fields.problems()
                    .add(
                            ErrorCode.MISSING_PARAMETER,
                            "fields epoch and seq: only one is given; allowed: both or neither");
        }
        return epoch.flatMap(e -> seq.map(s -> new SubjectPosition(e, s)));
    }

    private static void requireOneStart(JsonFields fields) {
        long starts = Set.of("history", "epoch", "position").stream()
                .filter(fields::has)
                .count();
        if (starts > 1) {
            fields.problems().addInvalid("fields history, epoch, position", starts + " of them", "one of them");
        }
    }

    private static ClientFrame unsubscribe(JsonFields fields) {
        requireKnown(fields, UNSUBSCRIBE);
        String subject = requiredText(fields, "subject");
        fields.problems().throwIfAny();
        return new ClientFrame.Unsubscribe(subject);
    }

    private static ClientFrame publish(JsonFields fields) {
        requireKnown(fields, PUBLISH);
        String subject = requiredText(fields, "subject", SubjectText::subject);
        boolean binary = !isFirstChoice(fields, "encoding", "text", "base64");
        String content = requiredText(fields, "content", text -> bytes(text, binary));
        boolean retained = fields.flag("retained").orElse(false);
        boolean guaranteed = isFirstChoice(fields, "qos", "guaranteed", "standard");
        Optional<String> closure = text(fields, "closure");
        Optional<TraceContext> trace = TraceContext.parse(
                text(fields, TraceContext.PARENT).orElse(null),
                text(fields, TraceContext.STATE).orElse(null));
        fields.problems().throwIfAny();
        return new ClientFrame.Publish(
                subject,
                SubjectText.subject(subject),
                binary ? BodyKind.BYTES : BodyKind.TEXT,
                bytes(content, binary),
                closure.orElse(null),
                retained,
                guaranteed,
                trace.orElse(null));
    }

    private static byte[] bytes(String content, boolean binary) {
        if (content.isEmpty()) {
            throw BrokerException.refused(ErrorCode.INVALID_PARAMETER, "field content", "empty", "at least 1 byte");
        }
        try {
            return binary
                    ? Base64.getDecoder().decode(content)
                    : MessageText.toWellFormed(content).getBytes(StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notBase64) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER, "field content", "is not Base64", "Base64, as declared by encoding");
        }
    }

    private static void requireKnown(JsonFields fields, Set<String> known) {
        for (String name : fields.names()) {
            if (!known.contains(name)) {
                fields.problems().addInvalid("field " + name, "unknown", String.join(", ", new TreeSet<>(known)));
            }
        }
    }

    private static Optional<String> text(JsonFields fields, String name) {
        return fields.read(name, "a text", value -> value instanceof String text ? text : null);
    }

    private static String requiredText(JsonFields fields, String name) {
        return requiredText(fields, name, anyText -> {});
    }

    private static String requiredText(JsonFields fields, String name, Consumer<String> rule) {
        fields.require(name, "a text");
        Optional<String> text = text(fields, name);
        text.ifPresent(value -> fields.problems().check(() -> rule.accept(value)));
        return text.orElse("");
    }

    private static Optional<Long> number(JsonFields fields, String name, long max) {
        return fields.number(name, 0, max, "0–" + max);
    }

    /** Reads one of two words. The first is the default. */
    private static boolean isFirstChoice(JsonFields fields, String name, String first, String second) {
        return fields.read(
                        name,
                        first + ", " + second,
                        value -> first.equals(value) || second.equals(value) ? value : null)
                .map(first::equals)
                .orElse(true);
    }
}
