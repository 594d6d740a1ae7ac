package io.reprise.broker.cli.replay;

import io.reprise.broker.cli.argument.LogPosition;
import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.model.json.MessageLineWriter;
import io.reprise.broker.model.spi.GapRefusal;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "export", description = "Write logged messages as JSON Lines, which 'publish --from' reads.")
public final class LogExportCommand implements Runnable {
    @Option(
            names = "--from",
            paramLabel = "POSITION",
            converter = ReplayCommands.Start.class,
            description = "'beginning' (the default), " + LogPosition.FORMS + ".")
    private @Nullable LogPosition from;

    @Option(names = "--to", paramLabel = "POSITION", description = "Default: the end of the log.")
    private @Nullable LogPosition to;

    @Option(names = "--accept-gap", description = "Export even if messages after the start have been trimmed.")
    private boolean acceptGap;

    @Option(names = "--topic", paramLabel = "FILTER", description = "Export only matching topics. Repeatable.")
    private List<String> filters = new ArrayList<>();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Written only if the export is complete. Default: standard output.")
    private Path output = Path.of("-");

    private final Session session;
    private long exported;

    public LogExportCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        if (output.toString().equals("-")) {
            export(session.terminal()::payload);
            session.terminal().note("Exported " + Fields.messages(result(), "exportedMsgCount") + ".");
            return;
        }
        try {
            exportToFile();
        } catch (IOException | UncheckedIOException failure) {
            throw ExitCode.FAILED.failure("Cannot write " + output + ": " + failure.getMessage());
        }
        session.print(result(), "Exported " + Fields.messages(result(), "exportedMsgCount") + " to " + output + ".");
    }

    private JsonObject result() {
        return Fields.object(Map.of("exportedMsgCount", exported));
    }

    private void exportToFile() throws IOException {
        Path folder = output.toAbsolutePath().resolveSibling(".");
        if (!Files.isDirectory(folder) || (Files.exists(output) && !Files.isRegularFile(output))) {
            throw ExitCode.USAGE.failure("--output must be a regular file in an existing folder: " + output);
        }
        Path partial = Files.createTempFile(folder, "reprise-export", ".partial");
        partial.toFile().deleteOnExit();
        try {
            try (Writer out = Files.newBufferedWriter(partial)) {
                export(line -> write(out, line));
            }
            Files.move(partial, output, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private static void write(Writer out, String line) {
        try {
            out.append(line).append('\n');
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void export(Consumer<String> out) {
        String path =
                session.semp().path("monitor", LogCommands.path(LogCommands.require(session)) + "/export" + query());
        try {
            session.http().download(path, warning -> session.terminal().note("Warning: " + warning), line -> {
                out.accept(line);
                exported += MessageLineWriter.isBodyPart(line) ? 0 : 1;
            });
        } catch (CommandFailure failure) {
            throw String.valueOf(failure.getMessage()).contains(GapRefusal.WAY_ON)
                    ? failure.followedBy("Add --accept-gap to export the rest.")
                    : failure;
        }
        if (from == null || acceptGap) {
            LogCommands.noteTrim(session, LogCommands.require(session));
        }
    }

    private String query() {
        StringJoiner query = new StringJoiner("&", "?", "");
        Consumer<Map<String, Object>> add =
                fields -> fields.forEach((name, value) -> query.add(name + "=" + BrokerHttp.encode(value.toString())));
        if (from != null) {
            add.accept(from.as("fromTime", "afterMsg"));
        }
        if (to != null) {
            add.accept(to.as("toTime", "toMsg"));
        }
        if (acceptGap) {
            add.accept(Map.of("acceptGap", true));
        }
        filters.forEach(filter -> add.accept(Map.of("topic", filter)));
        return query.toString();
    }
}
