package io.reprise.broker.cli.publish;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.json.MessageLine;
import io.reprise.broker.model.json.MessageLineReader;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.topic.TopicName;
import jakarta.json.JsonObject;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Publishes a message file in order: small guaranteed messages in batches, and any other by itself. */
final class FilePublisher {
    private final Session session;
    private final Path file;
    private final @Nullable TopicName destination;
    private final MessageBatch batch = new MessageBatch();
    private final PublishCounts counts = new PublishCounts();
    private long total;

    /** The first line that is not known to be published. */
    private long pendingLine = 1;

    /** @param destination replaces the destination of every message */
    FilePublisher(Session session, Path file, @Nullable TopicName destination) {
        this.session = session;
        this.file = file;
        this.destination = destination;
    }

    void run() {
        // A pipe can be read only once.
        if (Files.isRegularFile(file) || !Files.exists(file) && !file.toString().equals("-")) {
            read(line -> total++);
        }
        session.http();
        try {
            read(this::publish);
            flush();
        } catch (CommandFailure failure) {
            throw failure.exitCode()
                    .failure("Stopped at line %d, with %d published before it: %s"
                            .formatted(pendingLine, counts.published(), failure.getMessage()));
        }
        counts.report(session, "");
    }

    private void read(Consumer<MessageLine> action) {
        String name = file.toString().equals("-") ? "standard input" : file.toString();
        try (var lines = new MessageLineReader(session.terminal().open(file), name, destination)) {
            for (MessageLine line = lines.next(); line != null; line = lines.next()) {
                action.accept(line);
            }
        } catch (BrokerException malformed) {
            throw ExitCode.USAGE.failure(String.valueOf(malformed.getMessage()));
        } catch (UncheckedIOException failure) {
            throw ExitCode.USAGE.failure("Cannot read " + name + ": " + failure.getMessage());
        }
    }

    private void publish(MessageLine line) {
        if (!line.hasParts()
                && line.message().sizeBytes() <= LargeBody.CHUNK_BYTES
                && line.message().deliveryMode().isGuaranteed()) {
            batch.add(line.number(), line.message());
            if (batch.isFull()) {
                flush();
            }
            return;
        }
        flush();
        pendingLine = line.number();
        count(
                1,
                session.http().upload("/rest/upload/" + BrokerHttp.encode(session.vpn()), line.openRequest()),
                line.number());
    }

    private void flush() {
        List<MessageBatch.Entry> entries = batch.take();
        if (entries.isEmpty()) {
            return;
        }
        pendingLine = entries.get(0).line();
        MessageBatch.trySend(session, entries)
                .ifPresentOrElse(
                        result -> count(
                                entries.size(),
                                result,
                                entries.get(entries.size() - 1).line()),
                        () -> entries.forEach(this::sendAlone));
    }

    private void sendAlone(MessageBatch.Entry entry) {
        pendingLine = entry.line();
        count(1, MessageBatch.sendAlone(session, entry.message()), entry.line());
    }

    private void count(int messages, JsonObject response, long lastLine) {
        counts.add(messages, response);
        pendingLine = lastLine + 1;
        session.terminal().progress(counts.sent(), total, counts.published() + " of " + total + " messages");
    }
}
