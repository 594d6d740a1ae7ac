package io.reprise.broker.it.bench;

import io.reprise.broker.it.process.Jcmd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;

/**
 * Runs a row once more on Reprise under Flight Recorder, and writes {@code profile-ROW.jfr} and the summary {@code
 * profile-ROW.md}. The threads' times come from the operating system, because the recorder samples only Java code.
 */
record Profile(BenchServer server, BenchOptions options, Path folder) {
    private static final int LINES = 8;

    /** What the server did during a measurement. */
    private record Activity(ThreadTimes threads, long commits) {}

    /** A JVM's first recording discards all compiled code, so one is made before the warm-up. */
    void prepare() throws IOException {
        if (!options.profiled().isEmpty()) {
            startRecording();
            Jcmd.run(server.pid(), "JFR.stop", "name=bench");
        }
    }

    private void startRecording() throws IOException {
        Jcmd.run(
                server.pid(),
                "JFR.start",
                "name=bench",
                "settings=none",
                "+jdk.ExecutionSample#enabled=true",
                "+jdk.ExecutionSample#period=2ms");
    }

    void write(BenchRow row, Workloads reprise) throws Exception {
        if (row.kind() == BenchRow.Kind.BACKLOG) {
            reprise.observedBy(drain -> writeWhole(row.name(), drain)).measure(row);
            return;
        }
        startRecording();
        FutureTask<Activity> activity = new FutureTask<>(this::observe);
        new Thread(activity).start();
        finish(row.name(), reprise.measure(row), activity.get());
    }

    /** Profiles a measurement from its start to its end. */
    Sample writeWhole(String row, Callable<Sample> measurement) throws Exception {
        startRecording();
        long commits = server.commits();
        ThreadTimes before = ThreadTimes.of(server.pid());
        Sample sample = measurement.call();
        finish(row, sample, new Activity(ThreadTimes.of(server.pid()).since(before), server.commits() - commits));
        return sample;
    }

    private void finish(String row, Sample sample, Activity activity) throws IOException {
        Path recording = folder.resolve("profile-" + row + ".jfr").toAbsolutePath();
        Files.deleteIfExists(recording);
        Jcmd.run(server.pid(), "JFR.stop", "name=bench", "filename=" + recording);
        String summary = "### `" + row + "`\n\n" + threads(sample, activity) + "\n" + code(recording);
        Files.writeString(folder.resolve("profile-" + row + ".md"), summary);
        System.out.println(summary);
    }

    private Activity observe() throws Exception {
        Thread.sleep(options.warmUp().plus(options.window().dividedBy(4)).toMillis());
        long commits = server.commits();
        ThreadTimes before = ThreadTimes.of(server.pid());
        Thread.sleep(options.window().dividedBy(2).toMillis());
        commits = server.commits() - commits;
        return new Activity(ThreadTimes.of(server.pid()).since(before), commits);
    }

    private static String threads(Sample sample, Activity activity) {
        double messages = sample.perSecond() * activity.threads().nanos() / 1e9;
        String table = activity.threads().byName().entrySet().stream()
                .filter(entry -> entry.getValue().cpuNanos() > 0)
                .sorted(Comparator.comparingLong(entry -> -entry.getValue().cpuNanos()))
                .limit(LINES)
                .map(entry -> String.format(
                        Locale.ROOT,
                        "| %s | %.1f | %.1f | %.2f |%n",
                        entry.getKey(),
                        entry.getValue().userNanos() / 1e3 / messages,
                        entry.getValue().kernelNanos() / 1e3 / messages,
                        entry.getValue().waits() / messages))
                .collect(Collectors.joining());
        return String.format(
                Locale.ROOT,
                """
                %,.0f messages/s, %.1f per commit. WildFly/MariaDB/client/idle: %s %% of the machine. MariaDB uses %,.0f µs per message.

                | WildFly's threads, per message | User µs | Kernel µs | Waits |
                |---|--:|--:|--:|
                %s""",
                sample.perSecond(),
                messages / activity.commits(),
                sample.shares(),
                sample.databaseCpuPerMessage(),
                table);
    }

    private static String code(Path recording) throws IOException {
        List<String> methods = RecordingFile.readAllEvents(recording).stream()
                .filter(event -> event.getEventType().getName().equals("jdk.ExecutionSample"))
                .map(Profile::caller)
                .toList();
        return "Java samples by library: " + shares(methods, Profile::library) + ".\n\nBy method: "
                + shares(methods, method -> method.replaceFirst("^[a-z0-9_.]+", "")) + ".\n";
    }

    /** Returns the innermost method outside the JDK. */
    private static String caller(RecordedEvent sample) {
        return Stream.ofNullable(sample.getStackTrace())
                .flatMap(stack -> stack.getFrames().stream())
                .map(frame -> frame.getMethod().getType().getName() + "."
                        + frame.getMethod().getName())
                .filter(name -> !name.matches("(java|javax|jdk|sun|com\\.sun)\\..*"))
                .findFirst()
                .orElse("java.lang.Thread.run");
    }

    private static String library(String method) {
        return method.replaceFirst(
                "^(io\\.reprise\\.broker\\.\\w+|org\\.(?:apache|jboss|wildfly|eclipse)\\.\\w+|\\w+\\.\\w+).*", "$1");
    }

    private static String shares(List<String> methods, Function<String, String> group) {
        return methods.stream().collect(Collectors.groupingBy(group, Collectors.counting())).entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(LINES)
                .map(entry -> "`" + entry.getKey() + "` " + 100 * entry.getValue() / methods.size() + " %")
                .collect(Collectors.joining(", "));
    }
}
