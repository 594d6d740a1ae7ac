package io.reprise.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "publish", description = "Publish an argument, a file, or each non-empty line of standard input.")
final class PublishCommand implements Runnable {
    @Parameters(index = "0", paramLabel = "DESTINATION", description = "A topic, or a queue with --queue.")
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
            names = "--content-type",
            paramLabel = "TYPE",
            description = "Default: text/plain, or application/octet-stream for a file that is not UTF-8 text.")
    private @Nullable String contentType;

    @Option(
            names = {"-p", "--property"},
            paramLabel = "NAME=VALUE",
            description = "A string property.")
    private Map<String, String> properties = new LinkedHashMap<>();

    @Option(names = "--ttl", paramLabel = "DURATION", description = "The time to live, such as 10m.")
    private @Nullable Duration timeToLive;

    @Option(
            names = "--retain",
            description = "Make the message the topic's snapshot. Not with --queue, --property or --ttl.")
    private boolean retain;

    private final Session session;
    private long published;

    PublishCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        validate();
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
        JsonObject result = Fields.object(Map.of("publishedMsgCount", published));
        session.print(
                result,
                "Published " + Fields.messages(result, "publishedMsgCount") + " to " + (toQueue ? "queue " : "topic ")
                        + destination + ".");
    }

    private void validate() {
        if (file != null && text != null) {
            throw ExitCode.USAGE.failure("Give TEXT or --file, not both.");
        }
        if (retain && (toQueue || timeToLive != null || !properties.isEmpty())) {
            throw ExitCode.USAGE.failure("--retain cannot be combined with --queue, --property or --ttl.");
        }
        properties.forEach((name, value) -> {
            if (!name.matches("[\\w.$-]+") || !Terminal.escape(value).strip().equals(value)) {
                throw ExitCode.USAGE.failure(
                        "Property '" + name
                                + "' does not fit in an HTTP header. A name may contain A-Z, a-z, 0-9 and _.$-, and a value no control characters or surrounding spaces.");
            }
        });
    }

    private void publishLines() {
        session.http(); // Prompts for credentials before the input is read.
        var lines = new InputLines(session.terminal().input());
        try {
            for (byte[] line = lines.next(); line != null; line = lines.next()) {
                publish(line, "text/plain");
            }
        } catch (CommandFailure failure) {
            throw failure.exitCode()
                    .failure("Stopped at line %d, with %d published before it: %s"
                            .formatted(lines.number(), published, failure.getMessage()));
        }
    }

    private void publish(byte[] body, String defaultType) {
        Map<String, String> headers =
                new LinkedHashMap<>(Map.of("Content-Type", contentType == null ? defaultType : contentType));
        properties.forEach((name, value) -> headers.put("Solace-User-Property-" + name, value + "; type=string"));
        if (timeToLive != null) {
            headers.put("Solace-Time-To-Live-In-ms", String.valueOf(timeToLive.toMillis()));
        }
        String vpn = BrokerHttp.encode(session.vpn());
        String prefix = retain
                ? "/rest/produce?vpn=" + vpn + "&subject="
                : "/rest/v1/" + vpn + (toQueue ? "/QUEUE/" : "/TOPIC/");
        session.http()
                .send("POST", prefix + BrokerHttp.encode(destination), headers, body)
                .json();
        published++;
    }
}
