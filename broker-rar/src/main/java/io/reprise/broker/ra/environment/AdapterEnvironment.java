package io.reprise.broker.ra.environment;

import io.reprise.broker.model.work.SerialExecutor;
import java.time.InstantSource;
import java.util.concurrent.Executor;

/** The services that the activations and connections of one adapter share. */
public record AdapterEnvironment(
        EngineAccess engine,
        AdapterExecutor executor,
        ApplicationThreads applicationThreads,
        ServerTransactions transactions,
        Executor shortTasks,
        InstantSource clock) {
    /** Runs short tasks one after another, so that thousands of commit callbacks a second do not each need a JCA {@code Work}. */
    public AdapterEnvironment(
            EngineAccess engine,
            AdapterExecutor executor,
            ApplicationThreads applicationThreads,
            ServerTransactions transactions,
            InstantSource clock) {
        this(engine, executor, applicationThreads, transactions, new SerialExecutor(executor::execute), clock);
    }

    /** Runs everything on one executor, outside a server. */
    public AdapterEnvironment(
            EngineAccess engine, AdapterExecutor executor, ServerTransactions transactions, InstantSource clock) {
        this(engine, executor, ApplicationThreads.sharing(executor), transactions, clock);
    }
}
