package io.reprise.broker.it.junit.agent;

import io.reprise.broker.it.junit.driver.Polling;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.testing.TestControl;
import java.time.Duration;
import java.util.Set;

/** Makes the broker recover from its database, and waits until it and the application's beans are working again. */
record Restart(BrokerSpi broker, TestControl control, Beans beans) {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    void run() {
        Set<String> running = beans.running();
        control.restart();
        if (!Polling.until(TIMEOUT, () -> broker.vpnNames().stream().allMatch(this::isServed))) {
            throw new IllegalStateException("The broker did not recover: " + broker.health());
        }
        beans.reconnect(running);
    }

    /** The query runs on the committer thread, which refuses it from the moment of the restart. */
    private boolean isServed(String vpnName) {
        try {
            control.backlogs(vpnName);
            return true;
        } catch (BrokerException recovering) {
            return false;
        }
    }
}
