package io.reprise.broker.cli.receive;

import io.reprise.broker.cli.argument.Count;
import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "consume",
        description =
                "Print a queue's messages and acknowledge them. Binary bodies are printed in Base64, unless --raw.")
public final class ConsumeCommand implements Runnable {
    private static final Duration LONGEST_POLL = Duration.ofSeconds(20);

    @Parameters(paramLabel = "QUEUE")
    private String queue = "";

    @Option(
            names = {"-n", "--count"},
            paramLabel = "N",
            converter = Count.class,
            description = "Stop after N messages.")
    private @Nullable Integer count;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "Stop when no message arrives for this long, such as 5s.")
    private @Nullable Duration timeout;

    @Option(names = "--selector", paramLabel = "SELECTOR", description = "Receive only the messages that match.")
    private @Nullable String selector;

    @Mixin
    private PayloadOutput output = new PayloadOutput();

    private final Session session;
    private volatile boolean closing;

    public ConsumeCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        output.validate(session);
        String consumers =
                "/rest/v1/" + BrokerHttp.encode(session.vpn()) + "/QUEUE/" + BrokerHttp.encode(queue) + "/consumers";
        JsonObject created =
                session.http().send("POST", consumers, selector == null ? Map.of() : Map.of("selector", selector));
        String consumer = consumers + "/" + BrokerHttp.encode(Fields.text(created, "consumerId"));
        if (!created.getBoolean("active")) {
            session.terminal().note("Standing by: queue " + queue + " is exclusive and has another consumer.");
        }
        // After Ctrl-C, the consumer would otherwise hold an exclusive queue until its idle timeout.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> close(consumer)));
        try {
            receive(consumer);
        } catch (CommandFailure failure) {
            if (!closing) {
                throw failure;
            }
        } finally {
            close(consumer);
        }
    }

    /** Takes one message at a time, so that an interruption counts a delivery attempt for at most one message. */
    private void receive(String consumer) {
        for (long received = 0; count == null || received < count; received++) {
            Optional<JsonObject> message = next(consumer);
            if (message.isPresent()) {
                printAndAccept(consumer, message.get());
            } else if (count == null) {
                return;
            } else {
                throw ExitCode.FAILED.failure("Timed out after " + received + " of " + count + " messages.");
            }
        }
    }

    private Optional<JsonObject> next(String consumer) {
        for (Duration waited = Duration.ZERO; ; waited = waited.plus(LONGEST_POLL)) {
            Duration left = timeout == null ? LONGEST_POLL.multipliedBy(2) : timeout.minus(waited);
            boolean last = left.compareTo(LONGEST_POLL) <= 0;
            JsonObject batch = session.http()
                    .send("POST", consumer + "/messages", Map.of("wait", (last ? left : LONGEST_POLL).toString()));
            Optional<JsonObject> message =
                    Fields.rows(batch, "messages").stream().findFirst();
            if (last || message.isPresent()) {
                return message;
            }
        }
    }

    private void printAndAccept(String consumer, JsonObject message) {
        try {
            session.print(message, () -> output.print(message, "body", session.terminal()));
        } catch (CommandFailure unwritten) {
            settle(consumer, "release", message);
            throw unwritten;
        }
        String result = settle(consumer, "accept", message);
        if (!result.equals("accepted")) {
            throw ExitCode.UNKNOWN.failure(
                    "The last message may be delivered again. Its acknowledgement returned '" + result + "'.");
        }
    }

    private String settle(String consumer, String outcome, JsonObject message) {
        String token = Fields.text(message, "token");
        JsonObject response = session.http().send("POST", consumer + "/settlements", Map.of(outcome, List.of(token)));
        return Fields.text(Fields.child(response, "settlements"), token);
    }

    private synchronized void close(String consumer) {
        if (closing) {
            return;
        }
        closing = true;
        try {
            session.http().delete(consumer);
        } catch (CommandFailure ignored) {
            // The broker closes the consumer at its idle timeout.
        }
    }
}
