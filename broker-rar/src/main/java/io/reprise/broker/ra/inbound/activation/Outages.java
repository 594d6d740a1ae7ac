package io.reprise.broker.ra.inbound.activation;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.ra.inbound.settings.ExceptionNames;
import io.reprise.broker.ra.jms.ExceptionChains;
import io.reprise.broker.ra.server.LostConnection;
import io.reprise.broker.ra.server.ReadOnlyServer;
import io.reprise.broker.ra.shared.SharedDataSource;
import java.sql.SQLNonTransientConnectionException;
import java.util.List;
import java.util.Optional;

/** Recognises the failures of one bean that mean an outage. Thread-safe. */
record Outages(ExceptionNames exceptions, Optional<SharedDataSource> sharedDataSource) {
    boolean canOccur() {
        return !exceptions.names().isEmpty() || sharedDataSource.isPresent();
    }

    /**
     * Returns the outage as the cause of a pause; empty for an ordinary failure. Runs on the delivery thread, before the settlement.
     *
     * @param first the first delivery of the failed transaction
     */
    Optional<String> find(Delivery first, Throwable failure) {
        List<Throwable> causes = ExceptionChains.of(failure);
        // The datasource comes first, because it also closes broken connections.
        return sharedDataSource
                .flatMap(dataSource -> dataSource.findOutage(causes, first.msgId()))
                // The driver has no exception class for this, so a bean could not name it.
                .or(() -> causes.stream()
                        .filter(cause -> canOccur() && ReadOnlyServer.isRefusal(cause))
                        .findAny()
                        .map(refusal -> "the database is read-only"))
                .or(() -> exceptions
                        .match(causes)
                        .map(name -> "a delivery failed with " + name + ", which means an outage"))
                .or(() -> lostConnection(causes));
    }

    /**
     * PostgreSQL's driver has one exception class for all errors, so only the SQL state shows a lost connection. A shared datasource has
     * judged its connection already, and may have found that the message itself breaks it. Only the bean's own list overrules that.
     */
    private Optional<String> lostConnection(List<Throwable> causes) {
        boolean wanted = sharedDataSource.isPresent()
                ? exceptions.names().contains(SQLNonTransientConnectionException.class.getName())
                : canOccur();
        return causes.stream()
                .filter(cause -> wanted)
                .flatMap(cause -> LostConnection.stateOf(cause).stream())
                .findFirst()
                .map(state -> "a database connection failed with SQL state " + state);
    }
}
