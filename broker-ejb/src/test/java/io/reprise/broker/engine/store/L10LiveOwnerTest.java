package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.InstanceOfAssertFactories.INSTANT;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that opening a VPN fails while its owner is alive, and waits for an owner that is stopping [LOG.md L10]. */
@Timeout(60)
class L10LiveOwnerTest {
    private static Database waitingDatabase;

    private final String vpn = TestDatabase.newVpn();

    @BeforeAll
    static void connect() {
        waitingDatabase = TestDatabase.connect(
                MariaDbServer.shared().port(),
                DatabaseOptions.defaults()
                        .withOwnerSilence(Duration.ofSeconds(1))
                        .withLiveOwnerWait(Duration.ofSeconds(5)));
    }

    @AfterAll
    static void disconnect() {
        waitingDatabase.close();
    }

    @Test
    void openFailsWhileAnOwnerIsAliveAndNamesIt() {
        try (VpnStore owner = TestDatabase.shared().openVpn(vpn, "host-a:8080")) {
            assertThatThrownBy(() -> TestDatabase.shared().openVpn(vpn, "host-b"))
                    .isInstanceOfSatisfying(
                            BrokerException.class,
                            failure -> assertThat(failure.code()).isEqualTo(ErrorCode.LIVE_OWNER_EXISTS))
                    .hasMessageContaining(vpn)
                    .hasMessageContaining("host-a:8080")
                    .extracting(
                            failure -> Instant.parse(
                                    String.valueOf(failure.getMessage()).replaceAll(".* since (\\S+),.*", "$1")),
                            INSTANT)
                    .isCloseTo(Instant.now(), within(1, ChronoUnit.HOURS));
            assertThat(owner.verifyOwnership()).isTrue();
            TestDatabase.appendEntries(owner, owner.openingCommitNo() + 1, 1);
        }
    }

    @Test
    void opensAtOnceWhenTheOwnerHasClosed() {
        TestDatabase.shared().openVpn(vpn, "first").close();

        try (VpnStore second = TestDatabase.shared().openVpn(vpn, "second")) {
            assertThat(second.epoch()).isEqualTo(2);
        }
    }

    /**
     * An ownership check can run once more while the VPN stops. If it took the lock again, nothing would release it.
     */
    @Test
    void closedStoreDoesNotReacquireTheLock() {
        VpnStore first = TestDatabase.shared().openVpn(vpn, "first");
        first.close();

        first.verifyOwnership();

        try (VpnStore second = TestDatabase.shared().openVpn(vpn, "second")) {
            assertThat(second.epoch()).isEqualTo(2);
        }
    }

    @Test
    void openWaitsForAnOwnerThatIsStopping() {
        VpnStore stopping = waitingDatabase.openVpn(vpn, "going");
        CompletableFuture<VpnStore> starting =
                CompletableFuture.supplyAsync(() -> waitingDatabase.openVpn(vpn, "coming"));

        stopping.close();

        try (VpnStore next = starting.join()) {
            assertThat(next.verifyOwnership()).isTrue();
        }
    }

    @Test
    void takesOverFromASilentOwner() {
        try (VpnStore silent = waitingDatabase.openVpn(vpn, "silent");
                VpnStore next = waitingDatabase.openVpn(vpn, "next")) {
            assertThat(silent.verifyOwnership()).isFalse();
            assertThat(next.verifyOwnership()).isTrue();
        }
    }

    @Test
    void ownerReacquiresTheLockAfterLosingItsConnection() {
        try (VpnStore owner = TestDatabase.shared().openVpn(vpn, "owner")) {
            TestDatabase.loseLivenessLock(vpn);

            assertThat(owner.verifyOwnership()).isTrue();

            assertThatThrownBy(() -> TestDatabase.shared().openVpn(vpn, "other"))
                    .isInstanceOf(BrokerException.class);
        }
    }
}
