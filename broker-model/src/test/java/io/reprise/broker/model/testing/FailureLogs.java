package io.reprise.broker.model.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Shows the end of a failed test's output, which Surefire only writes to a file, and of the server logs that grew during the test.
 */
public final class FailureLogs implements TestExecutionListener {
    private static final int SHOWN_BYTES = 12_000;

    private final OutputTail output = new OutputTail(SHOWN_BYTES);
    private final File servers;
    private final PrintStream console;
    private volatile long startMillis;

    FailureLogs(File servers, PrintStream console) {
        this.servers = servers;
        this.console = console;
    }

    /** Returns a stream that writes to the given one, and whose output is shown if the current test fails. */
    PrintStream recording(PrintStream target) {
        return output.recording(target);
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        output.clear();
        startMillis = System.currentTimeMillis();
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() != TestExecutionResult.Status.FAILED) {
            return;
        }
        show(test, "its output", output.text());
        filesIn(servers)
                .flatMap(server -> Stream.concat(Stream.of(server), filesIn(server)))
                .flatMap(base -> filesIn(new File(base, "log")))
                .filter(log -> log.lastModified() >= startMillis)
                .forEach(log -> show(test, log.getPath(), endOf(log)));
    }

    private void show(TestIdentifier test, String source, String text) {
        if (!text.isBlank()) {
            console.println("----- " + test.getLegacyReportingName() + " failed. The end of " + source + ":\n" + text);
        }
    }

    /** Unlike {@code Files.walk}, this tolerates folders that another test JVM is deleting. */
    private static Stream<File> filesIn(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of);
    }

    private static String endOf(File log) {
        try (RandomAccessFile file = new RandomAccessFile(log, "r")) {
            byte[] end = new byte[(int) Math.min(file.length(), SHOWN_BYTES)];
            file.seek(file.length() - end.length);
            file.readFully(end);
            return new String(end, UTF_8);
        } catch (IOException failure) {
            return "It cannot be read: " + failure;
        }
    }

    /** Registered as a service, so it applies in every module that depends on this test jar. */
    public static final class Registration implements LauncherSessionListener {
        /** Some tests open a session of their own, for tests that are meant to fail. */
        private static final AtomicBoolean REGISTERED = new AtomicBoolean();

        @Override
        public void launcherSessionOpened(LauncherSession session) {
            if (REGISTERED.compareAndSet(false, true)) {
                // Surefire redirects System.err, but passes the process's own stream on to Maven.
                PrintStream console = new PrintStream(new FileOutputStream(FileDescriptor.err), true, UTF_8);
                FailureLogs logs = new FailureLogs(new File("target", "it"), console);
                System.setOut(logs.recording(System.out));
                System.setErr(logs.recording(System.err));
                session.getLauncher().registerTestExecutionListeners(logs);
            }
        }
    }
}
