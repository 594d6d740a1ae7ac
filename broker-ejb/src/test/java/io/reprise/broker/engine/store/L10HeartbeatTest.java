package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/**
 * Tests ownership of a VPN by heartbeat, also against a "lock owner": a broker that relies on a named database lock instead.
 * {@link Database#openVpn} plays that broker, because it takes over with the same statements as the first version of the product.
 */
@NullMarked
class L10HeartbeatTest {
    private final Database database = TestDatabase.shared();
    private final OwnerTable owners = database.owners();
    private final String vpn = TestDatabase.newVpn();

    @Test
    void recordsTheOwnerAndItsRelease() {
        try (VpnStore store = takeOver("a")) {
            assertThat(row())
                    .extracting(
                            OwnerRow::epoch,
                            OwnerRow::node,
                            OwnerRow::address,
                            OwnerRow::released,
                            OwnerRow::openingCommitNo)
                    .containsExactly(1L, "a", "a-address", false, store.openingCommitNo());
        }
        assertThat(row().released()).isTrue();
    }

    @Test
    void refusesATakeoverIfTheRowHasChanged() {
        OwnerRow unowned = row();
        try (VpnStore owner = takeOver("a")) {
            OwnerRow beforeHeartbeat = row();
            assertThat(owner.verifyOwnership()).isTrue();
            TestDatabase.loseLivenessLock(vpn);

            assertStandsBy(() -> owners.takeOver(unowned, "b", "b"));
            assertStandsBy(() -> owners.takeOver(beforeHeartbeat, "b", "b"));
            assertThat(owner.verifyOwnership()).isTrue();
        }
    }

    @Test
    void replacesAFrozenOwnerThatStillHoldsTheLockAndInheritsTheLock() {
        try (VpnStore frozen = takeOver("a");
                VpnStore next = takeOver("b")) {
            assertFenced(frozen);
            frozen.close();

            assertThat(row().released()).isFalse();
            assertThat(next.verifyOwnership()).isTrue();
            assertStandsBy(() -> database.openVpn(vpn, "old"));
        }
    }

    @Test
    void waitsForALockOwnerAndThenFencesIt() {
        takeOver("earlier").close();
        try (VpnStore old = database.openVpn(vpn, "old")) {
            assertThat(row().released()).isFalse();
            assertStandsBy(() -> takeOver("a"));

            TestDatabase.loseLivenessLock(vpn);

            takeOver("a").close();
            assertFenced(old);
        }
    }

    @Test
    void keepsALockOwnerWaitingAndIsThenFencedByIt() {
        try (VpnStore owner = takeOver("a")) {
            assertStandsBy(() -> database.openVpn(vpn, "old"));

            TestDatabase.loseLivenessLock(vpn);

            database.openVpn(vpn, "old").close();
            assertFenced(owner);
            assertThat(row().address()).isEmpty();
        }
    }

    private VpnStore takeOver(String node) {
        return owners.takeOver(row(), node, node + "-address");
    }

    private OwnerRow row() {
        return owners.read().stream()
                .filter(row -> row.vpn().equals(vpn))
                .findFirst()
                .orElseThrow();
    }

    private static void assertFenced(VpnStore store) {
        assertThat(store.append(TestDatabase.entry(store, store.openingCommitNo() + 1))
                        .kind())
                .isEqualTo(AppendResult.Kind.FENCED);
        assertThat(store.verifyOwnership()).isFalse();
        assertThat(store.status().mayPresent()).isFalse();
    }

    private static void assertStandsBy(Supplier<VpnStore> takeover) {
        assertThatThrownBy(() -> takeover.get().close())
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.LIVE_OWNER_EXISTS));
    }
}
