package io.reprise.broker.engine.deliver;

import java.util.Optional;

/** Describes the messages that an endpoint's consumers cannot get, for alarms. Thread-safe. */
public final class ConsumerAlarms {
    private final DispatchMonitor monitor;

    public ConsumerAlarms(EndpointDispatch dispatch) {
        monitor = dispatch.remoteReturns().monitor();
    }

    /** Describes the oldest message that a consumer has skipped because of its size. */
    public Optional<String> describeSkipped() {
        synchronized (monitor) {
            return monitor.messages().remoteHistory().describeSkipAlarm();
        }
    }
}
