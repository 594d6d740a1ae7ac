package io.reprise.broker.engine.deliver;

import java.util.Optional;

/** Describes the messages that an endpoint's consumers cannot get, for alarms. Thread-safe. */
public final class ConsumerAlarms {
    private static final int MIN_ALARMING_UNACKED = 1_000;

    private final DispatchMonitor monitor;

    public ConsumerAlarms(EndpointDispatch dispatch) {
        monitor = dispatch.remoteReturns().monitor();
    }

    /** Describes a consumer that gets none of the waiting messages because it acknowledges none. A low limit is meant to be reached. */
    public Optional<String> describeStalledFlow(long nowMillis) {
        int limit = monitor.config().settings().maxDeliveredUnackedMsgsPerFlow();
        synchronized (monitor) {
            return monitor.flows().all().stream()
                    .filter(flow -> limit >= MIN_ALARMING_UNACKED
                            && flow.isStalled(limit, nowMillis)
                            && monitor.messages().chooser().hasAny())
                    .findFirst()
                    .map(flow -> "Consumer '" + flow.clientName()
                            + "' gets no more messages until it acknowledges; maxDeliveredUnackedMsgsPerFlow is "
                            + limit);
        }
    }

    /** Describes the oldest message that a consumer has skipped because of its size. */
    public Optional<String> describeSkipped() {
        synchronized (monitor) {
            return monitor.messages().remoteHistory().describeSkipAlarm();
        }
    }
}
