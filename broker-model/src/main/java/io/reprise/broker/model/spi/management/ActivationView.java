package io.reprise.broker.model.spi.management;

import io.reprise.broker.model.endpoint.EndpointKind;
import java.time.Instant;

/**
 * The current status of a message-driven bean's activation. The counters start at activation.
 *
 * @param name the bean's class and a number that changes with each activation, e.g. {@code shop.OrderBean#3}
 * @param vpnName the endpoint's VPN
 * @param kind the endpoint's kind
 * @param endpointName the endpoint's name
 * @param maxSessions the number of sessions while running
 * @param openSessions the sessions that have not ended; while paused, those with a delivery still in progress
 * @param state the current state
 * @param reason explains the state; while running, it is empty or reports a leftover subscription
 * @param since when the state was entered
 * @param deliveredMsgs successful deliveries
 * @param failedMsgs failed deliveries, including probes and excluding batches
 */
public record ActivationView(
        String name,
        String vpnName,
        EndpointKind kind,
        String endpointName,
        int maxSessions,
        int openSessions,
        ActivationState state,
        String reason,
        Instant since,
        long deliveredMsgs,
        long failedMsgs) {

    /** Returns the bean's class, given an activation's name. */
    public static String classNameOf(String name) {
        return name.replaceFirst("#\\d+$", "");
    }
}
