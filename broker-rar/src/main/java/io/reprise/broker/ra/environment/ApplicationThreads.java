package io.reprise.broker.ra.environment;

import java.util.concurrent.Executor;

/** Runs the work that an application can block, so that the adapter's other tasks never wait behind it. Thread-safe. */
public interface ApplicationThreads {
    /** Returns a new executor for the sessions of one bean. */
    AdapterExecutor forBean(String name);

    /** Returns the executor for tasks that wait for a connection of an application's datasource. */
    Executor forDataSource(String jndiName);

    /** Runs everything on one executor, outside a server. */
    static ApplicationThreads sharing(AdapterExecutor executor) {
        return new ApplicationThreads() {
            @Override
            public AdapterExecutor forBean(String name) {
                return executor;
            }

            @Override
            public Executor forDataSource(String jndiName) {
                return executor::execute;
            }
        };
    }
}
