package io.reprise.broker.engine.replay.point;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.BackupPosition;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.SlotTrailer;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Restore points for snapshots that were taken while shared transactions ran. */
class BackupPointTest extends RestorePointFixture {

    @Test
    void anUnfoldedSlotIsPartOfTheBackupEvenIfItsMessageWasRetried() {
        publish("q", "saved");
        broker.administration().messages(EndpointKind.QUEUE, "q").deadLetter("1 = 1");
        broker.administration().messages(EndpointKind.QUEUE, "dead").retry("1 = 1");
        BackupPosition backup = snapshot(commitNext(bind("q")));
        broker.reopen(VPN);
        process("lost");

        register(backup);
        broker.reopen(VPN);

        assertThat(replay("dump")).containsExactly("lost");
    }

    @Test
    void aFoldedSlotDoesNotHideItsMessageFromAnUnfinishedRecovery() {
        create("old");
        publish("q", "again");
        SlotLease stale;
        try (ConsumerFlow flow = bind("q")) {
            stale = commitNext(flow);
            broker.broker().vpn(VPN).completeSlot(stale.id(), true).await().orThrow();
        }
        start("old");

        register(snapshot(stale));
        finish(1);

        assertThat(replay("dump")).containsExactly("again");
    }

    @Test
    void aBackupOfAnotherDatabaseIsRefused() {
        long origin = broker.administration().vpn().origin();

        assertThatThrownBy(() -> register(new BackupPosition(origin + 1, 1, 1, List.of())))
                .hasMessageContaining("not of the database");
        assertThatThrownBy(() -> register(new BackupPosition(origin, 9_999, 1, List.of())))
                .hasMessageContaining("not of the database");
        assertThatThrownBy(() -> register(
                        new BackupPosition(origin, 1, 1, List.of(new BackupPosition.Slot(1, 1, "ff".repeat(30))))))
                .hasMessageContaining("did not issue");
    }

    private SlotLease commitNext(ConsumerFlow flow) {
        SlotLease lease = broker.broker().vpn(VPN).leaseSlot(WorkUnit.acknowledging(TestVpn.next(flow.openSession())));
        broker.store(VPN).slotTable().write(lease);
        broker.store(VPN).slotTable().commit(lease);
        return lease;
    }

    private BackupPosition snapshot(SlotLease slot) {
        String receipt = HexFormat.of()
                .formatHex(SlotTrailer.of(slot.unit()).orElseThrow().sealedReceipt());
        return new BackupPosition(
                broker.administration().vpn().origin(),
                create("now").commitNo(),
                clock.millis(),
                List.of(new BackupPosition.Slot(slot.id().slot(), slot.sequence(), receipt)));
    }

    private void register(BackupPosition backup) {
        points().createForBackup(RestorePointRequest.named("dump"), backup);
    }
}
