package io.reprise.broker.cli.status;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "support-bundle",
        description =
                "Write a ZIP file of versions, configuration, conditions, alarms, metrics, database settings and threads, without payloads or secrets.")
public final class SupportBundleCommand implements Runnable {
    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "A new file. Default: reprise-support-TIME.zip.")
    private Path output =
            Path.of("reprise-support-" + Instant.now().toString().replaceAll("[-:]|\\.\\d+", "") + ".zip");

    private final Session session;

    public SupportBundleCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        SupportBundle bundle = SupportBundle.collect(session);
        try (var zip = new ZipOutputStream(Files.newOutputStream(output, StandardOpenOption.CREATE_NEW))) {
            for (var file : bundle.files().entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue().getBytes(StandardCharsets.UTF_8));
            }
        } catch (FileAlreadyExistsException exists) {
            throw ExitCode.USAGE.failure(output + " exists. Choose another name with --output.");
        } catch (IOException failure) {
            throw ExitCode.FAILED.failure("Cannot write " + output + ": " + failure);
        }
        session.print(
                Fields.object(Map.of("file", output.toString(), "missing", bundle.missing())),
                "Wrote " + output + ". It contains the names of queues, topics, users and hosts.");
        if (!bundle.missing().isEmpty()) {
            throw ExitCode.FAILED.failure("The bundle is incomplete; see its missing.txt. "
                    + bundle.missing().get(0));
        }
    }
}
