package io.reprise.broker.model.spi.testing;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import java.time.Duration;
import java.util.List;

/** Controls a broker that was started in test mode. No protocol and no route of the HTTP API reaches it. Thread-safe. */
public interface TestControl {
    /** Puts a server in test mode. It is read from the command line of the JVM, which no request can change. */
    String JVM_OPTION = "-Dreprise.testMode=true";

    /** @throws BrokerException NOT_ALLOWED if the broker is not in test mode */
    static TestControl of(BrokerSpi broker) {
        return broker.shared(TestControl.class, () -> {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED, "The broker is not in test mode, which needs the JVM option " + JVM_OPTION);
        });
    }

    /**
     * Moves the time of messages forward, and runs the timers and background tasks that are then due.
     *
     * @throws BrokerException INVALID_PARAMETER if the time is negative, or the lead would exceed 1,000 years
     */
    void advance(Duration time);

    /** Rejects the next commit or XA prepare with {@code NOT_STORED}. Calls add up. */
    void failNextCommit();

    /** Commits the work of the next consumer that acknowledges a message, but delivers that message again. Calls add up. */
    void loseNextAcknowledgement();

    /** Returns a management connection to a VPN, which the requested faults do not affect. */
    VpnSpi faultless(String vpnName);

    /** Withdraws the faults that have not occurred yet. */
    void cancelFaults();

    /** Discards the memory of every VPN without waiting for its consumers. The VPNs then recover in the background. */
    void restart();

    /** Discards the journal, and each VPN's duplicate ids, publisher ids, history and delayed topic messages. */
    void forget();

    /**
     * Returns the messages published since {@link #forget}, oldest first, as of all commits before the call.
     *
     * @throws BrokerException NOT_ALLOWED if there were more than the journal can hold
     */
    List<JournalEntry> journal(String vpnName);

    /** Returns what the VPN holds at one instant. */
    Backlogs backlogs(String vpnName);

    /** The endpoints that are not empty, and the number of prepared XA transactions. */
    record Backlogs(List<Backlog> endpoints, int preparedBranches) {
        public boolean isEmpty() {
            return endpoints.isEmpty() && preparedBranches == 0;
        }
    }

    /** An endpoint that has messages, which may be delayed or in flight, or that a replay is feeding. */
    record Backlog(EndpointKind kind, String name, boolean replaying) {}
}
