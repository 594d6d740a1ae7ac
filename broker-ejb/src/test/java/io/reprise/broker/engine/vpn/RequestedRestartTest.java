package io.reprise.broker.engine.vpn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class RequestedRestartTest {
    @Test
    void aRestartThatATestRequestsIsNotLoggedAsAnError() {
        Logger log = Logger.getLogger(VpnSupervisor.class.getName());
        List<LogRecord> records = new CopyOnWriteArrayList<>();
        try (TestVpn broker = TestVpn.start()) {
            OwnedVpn before = broker.supervisor.epoch();
            log.setLevel(Level.INFO);
            log.setFilter(records::add);

            before.restart();

            await().until(broker.supervisor::epochOrNull, epoch -> epoch != null && epoch != before);
            assertThat(records).extracting(LogRecord::getLevel).containsOnly(Level.INFO);
        } finally {
            log.setFilter(null);
            log.setLevel(null);
        }
    }
}
