package io.reprise.broker.maven;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoFailureException;
import org.eclipse.aether.SessionData;

/** Runs the unit tests of two modules at a time, in the order of submission. Thread-safe. */
final class BackgroundTests {
    /** The engine's tests take about as long as those of all other modules together. */
    private static final int PARALLEL_MODULES = 2;

    private final ExecutorService executor = Executors.newFixedThreadPool(PARALLEL_MODULES, task -> {
        Thread thread = new Thread(task, "background-tests");
        // A build that fails elsewhere must be able to exit.
        thread.setDaemon(true);
        return thread;
    });
    private final Map<String, Future<?>> runs = new LinkedHashMap<>();

    /** Returns the instance that all modules of a build share. */
    static BackgroundTests of(MavenSession session) {
        SessionData data = session.getRepositorySession().getData();
        data.set(BackgroundTests.class, null, new BackgroundTests());
        return (BackgroundTests) data.get(BackgroundTests.class);
    }

    synchronized void submit(String module, Callable<?> tests) {
        runs.put(module, executor.submit(tests));
    }

    /** Waits for all submitted tests, and throws an exception that names each module whose tests failed. */
    synchronized void await() throws MojoFailureException, InterruptedException {
        List<String> failures = new ArrayList<>();
        for (Map.Entry<String, Future<?>> run : runs.entrySet()) {
            try {
                run.getValue().get();
            } catch (ExecutionException failure) {
                failures.add("The unit tests of " + run.getKey() + " failed: " + failure.getCause());
            }
        }
        if (!failures.isEmpty()) {
            throw new MojoFailureException(String.join("\n", failures));
        }
    }
}
