package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.fixture.ChildJvm;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.it.process.FaultyProxy;
import io.reprise.broker.it.process.InteractiveProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/** A JVM that runs a {@link FaultWorkload} and reaches the database through its own proxy. */
@NullMarked
final class WorkloadProcess {
    /** Faults armed here hit statements that carry this process's messages. */
    final FaultyProxy proxy;

    private final InteractiveProcess process;
    private final FutureTask<Boolean> reading;
    private final AtomicInteger stored = new AtomicInteger();

    WorkloadProcess(MariaDbServer server, String schema, String name, FaultWorkload.Load load, FaultLedger ledger)
            throws IOException {
        Path log = Files.createDirectories(Path.of("target", "fault-campaign")).resolve(name + ".log");
        proxy = new FaultyProxy(server.port(), name + "-");
        process = ChildJvm.start(
                FaultWorkload.class, server.url(schema, proxy.port()), name, log.toString(), load.name());
        reading = new FutureTask<>(
                () -> process.readToExit(line -> {
                    if (ledger.add(line) == FaultLedger.Event.STORED) {
                        stored.incrementAndGet();
                    }
                }),
                true);
        new Thread(reading, "ledger-" + name).start();
    }

    /** Returns the number of confirmed publishes. */
    int stored() {
        return stored.get();
    }

    void pause() {
        process.process().pause();
    }

    void resume() {
        process.process().resume();
    }

    /** Kills the process and reads the rest of its ledger lines. */
    void kill() throws IOException, InterruptedException, ExecutionException {
        process.close();
        reading.get();
        proxy.close();
    }
}
