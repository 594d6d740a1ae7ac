package io.reprise.broker.cli.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.json.MessageDocument;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.Utf8Text;
import io.reprise.broker.model.topic.TopicName;
import jakarta.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "publish",
        description = "Publish an argument, a file, each non-empty line of standard input, or a message file.")
public final class PublishCommand implements Runnable {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "DESTINATION",
            description = "A topic, or a queue with --queue.")
    private String destination = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "TEXT")
    private @Nullable String text;

    @Option(
            names = {"-q", "--queue"},
            description = "The destination is a queue.")
    private boolean toQueue;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Publish the file as one message; - is standard input.")
    private @Nullable Path file;

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description = "Publish the messages in a JSON Lines file, as from 'log export'; - is standard input."
                    + " A DESTINATION replaces theirs.")
    private @Nullable Path messageFile;

    @Option(
            names = "--content-type",
            paramLabel = "TYPE",
            description = "Default: text/plain, or application/octet-stream for a file that is not UTF-8 text.")
    private @Nullable String contentType;

    @Option(
            names = {"-p", "--property"},
            paramLabel = "NAME=VALUE",
            description = "A string property, or with NAME:TYPE=VALUE a " + TypedProperty.TYPES + ".")
    private Map<String, String> properties = new LinkedHashMap<>();

    @Option(names = "--ttl", paramLabel = "DURATION", description = "The time to live, such as 10m.")
    private @Nullable Duration timeToLive;

    @Option(
            names = "--retain",
            description = "Make the message the topic's snapshot. Not with --queue, --property or --ttl.")
    private boolean retain;

    private final Session session;
    private final MessageBatch batch = new MessageBatch();
    private final Map<String, Object> propertyValues = new LinkedHashMap<>();
    private final PublishCounts counts = new PublishCounts();
    private long currentLine;

    public PublishCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        validate();
        if (messageFile != null) {
            new FilePublisher(session, messageFile, destination.isEmpty() ? null : requireTarget()).run();
            if (!toQueue && !destination.isEmpty()) {
                new QueueHint(session).offer(destination);
            }
            return;
        }
        if (file != null) {
            byte[] body = session.terminal().read(file);
            String decoded = new String(body, UTF_8);
            publish(
                    body,
                    decoded.contains("\uFFFD") || decoded.contains("\0") ? "application/octet-stream" : "text/plain");
        } else if (text != null && !text.equals("-")) {
            publish(text.getBytes(UTF_8), "text/plain");
        } else {
            publishLines();
        }
        counts.report(session, " to " + (toQueue ? "queue " : "topic ") + destination);
        if (!toQueue && !retain && counts.published() > 0) {
            new QueueHint(session).offer(destination);
        }
    }

    private void validate() {
        if (destination.isEmpty() && (messageFile == null || toQueue)) {
            throw ExitCode.USAGE.failure("A DESTINATION is required, and its name must not be empty.");
        }
        boolean hasContent = file != null || text != null || contentType != null || !properties.isEmpty();
        if (messageFile != null && (hasContent || timeToLive != null || retain)) {
            throw ExitCode.USAGE.failure(
                    "--from publishes messages as they are in the file. It takes only a DESTINATION and --queue.");
        }
        if (file != null && text != null) {
            throw ExitCode.USAGE.failure("Give TEXT or --file, not both.");
        }
        if (retain && (toQueue || timeToLive != null || !properties.isEmpty())) {
            throw ExitCode.USAGE.failure("--retain cannot be combined with --queue, --property or --ttl.");
        }
        properties.forEach((key, value) -> add(TypedProperty.parse(key, value)));
    }

    private void add(TypedProperty property) {
        if (propertyValues.put(property.name(), property.value()) != null) {
            throw ExitCode.USAGE.failure("Property '" + property.name() + "' is given twice.");
        }
    }

    /** Lines that have already arrived share a request. A line never waits for the next. */
    private void publishLines() {
        session.http(); // Prompts for credentials before the input is read.
        var lines = new InputLines(session.terminal().input());
        try {
            for (byte[] line = nextLine(lines); line != null; line = nextLine(lines)) {
                Optional<Message> message = forBatch(line, "text/plain");
                message.ifPresent(batched -> batch.add(lines.number(), batched));
                if (message.isEmpty() || batch.isFull() || !lines.hasWaitingLine()) {
                    flush();
                }
                if (message.isEmpty()) {
                    currentLine = lines.number();
                    publish(line, "text/plain");
                }
            }
            flush();
        } catch (CommandFailure failure) {
            throw failure.exitCode()
                    .failure("Stopped at line %d, with %d published before it: %s"
                            .formatted(currentLine, counts.published(), failure.getMessage()));
        }
    }

    private byte @Nullable [] nextLine(InputLines lines) {
        try {
            return lines.next();
        } catch (CommandFailure unreadable) {
            flush();
            currentLine = lines.number();
            throw unreadable;
        }
    }

    /** Returns empty for a body that only the request for a single message can interpret, or report as invalid. */
    private Optional<Message> forBatch(byte[] body, String defaultType) {
        String type = contentType == null ? defaultType : contentType;
        if (retain
                || properties.keySet().stream().anyMatch(name -> name.matches("(?i)(jms|_amq).*"))
                || body.length > LargeBody.CHUNK_BYTES
                || !type.matches("text/plain|application/json")
                || Utf8Text.tryDecode(body).isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Message.to(target())
                    .contentType(type)
                    .ttlMillis(timeToLive == null ? 0 : timeToLive.toMillis())
                    .properties(new LinkedHashMap<>(propertyValues))
                    .body(BodyKind.TEXT, body)
                    .build());
        } catch (BrokerException invalidDestination) {
            return Optional.empty();
        }
    }

    private TopicName target() {
        return toQueue ? TopicName.queueTopic(destination) : TopicName.of(destination);
    }

    private TopicName requireTarget() {
        try {
            return target();
        } catch (BrokerException invalid) {
            throw ExitCode.USAGE.failure(String.valueOf(invalid.getMessage()));
        }
    }

    /** A rejected batch stored nothing. Its lines are then sent one by one, up to the first that fails. */
    private void flush() {
        List<MessageBatch.Entry> entries = batch.take();
        if (entries.isEmpty()) {
            return;
        }
        currentLine = entries.get(0).line();
        Optional<JsonObject> response = MessageBatch.trySend(session, entries);
        if (response.isPresent()) {
            counts.add(entries.size(), response.get());
            return;
        }
        for (MessageBatch.Entry entry : entries) {
            currentLine = entry.line();
            publish(entry.message().body(), "text/plain");
        }
    }

    /** A property's name never becomes a header's name, which a proxy may change or drop. */
    private void publish(byte[] body, String defaultType) {
        Optional<Message> document = properties.isEmpty() ? Optional.empty() : forBatch(body, defaultType);
        counts.add(1, document.isPresent() ? MessageBatch.sendAlone(session, document.get()) : post(body, defaultType));
    }

    private JsonObject post(byte[] body, String defaultType) {
        Map<String, String> headers =
                new LinkedHashMap<>(Map.of("Content-Type", contentType == null ? defaultType : contentType));
        if (!properties.isEmpty()) {
            headers.put(
                    "Reprise-Properties",
                    MessageDocument.writeProperties(propertyValues).toString());
        }
        if (timeToLive != null) {
            headers.put("Solace-Time-To-Live-In-ms", String.valueOf(timeToLive.toMillis()));
        }
        String vpn = BrokerHttp.encode(session.vpn());
        String prefix = retain
                ? "/rest/produce?vpn=" + vpn + "&subject="
                : "/rest/v1/" + vpn + (toQueue ? "/QUEUE/" : "/TOPIC/");
        return session.http()
                .send("POST", prefix + BrokerHttp.encode(destination), headers, body)
                .json();
    }
}
