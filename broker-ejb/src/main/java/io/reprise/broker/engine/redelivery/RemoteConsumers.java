package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.ErrorText;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The flows of durable endpoints whose consumers are in another process. A move back begins only without them (docs/design/DRAIN.md). It has
 * one entry for each such flow, until the periodic task after its end. Thread-safe; its monitor is not held during a commit.
 */
public final class RemoteConsumers {
    private static final int MAX_NAMED = 5;

    private final VpnCore core;
    private final Map<ClientFlow, String> labels = new ConcurrentHashMap<>();

    /** The calls of {@link #runWithoutAny} in progress. Guarded by this object's monitor. */
    private int exclusions;

    public RemoteConsumers(VpnCore core) {
        this.core = core;
    }

    /** Records a flow before its remote session gets a message. Throws {@code VPN_DOWN} once the VPN is being disabled. */
    synchronized void admit(ClientFlow flow, String clientName, EndpointConfig endpoint) {
        if (endpoint.isTemporary()) {
            return;
        }
        if (exclusions > 0 || !core.directory().vpn().settings().enabled()) {
            throw new BrokerException(ErrorCode.VPN_DOWN, "VPN '" + core.store().vpn() + "' is disabled");
        }
        labels.put(flow, "'" + ErrorText.truncate(clientName) + "' on " + endpoint.label());
    }

    void forgetEnded() {
        labels.keySet().removeIf(ClientFlow::hasEnded);
    }

    public void requireNone() {
        forgetEnded();
        String bound = labels.values().stream().sorted().collect(ErrorText.joiningFirst(MAX_NAMED, ", "));
        if (!bound.isEmpty()) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    "Remote consumers are bound: " + bound
                            + ". Stop them, and disable the webhooks. A message that one is processing would also move to Artemis");
        }
    }

    /** Runs a change while no remote consumer is bound or can bind, or throws like {@link #requireNone}. */
    public void runWithoutAny(Runnable change) {
        addExclusions(1);
        try {
            requireNone();
            change.run();
        } finally {
            addExclusions(-1);
        }
    }

    private synchronized void addExclusions(int count) {
        exclusions += count;
    }
}
