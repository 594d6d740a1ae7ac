package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.model.replay.BackupPosition;
import io.reprise.broker.model.spi.SlotTrailer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Collects a VPN's {@link BackupPosition} from the rows of the broker's schema in a dump. */
final class DumpPosition {

    private final String schema;
    private final String vpn;
    private final List<BackupPosition.Slot> slots = new ArrayList<>();
    private OptionalLong origin = OptionalLong.empty();
    private long commitNo;
    private long timeMillis;
    private boolean hasSlots;

    DumpPosition(String schema, String vpn, Instant started) {
        this.timeMillis = started.toEpochMilli();
        this.schema = schema;
        this.vpn = vpn;
    }

    /** Returns the parser of a table's rows, or null if the position does not depend on them. */
    @Nullable
    DumpRows rowsOf(String tableSchema, String table) {
        if (!tableSchema.equals(schema)) {
            return null;
        }
        return switch (table) {
            case "vpn" -> new DumpRows(2, this::readVpn);
            case "log_entry" -> new DumpRows(8, this::readEntry);
            case "commit_slot" -> new DumpRows(5, this::readSlot);
            default -> null;
        };
    }

    /** The columns are name and origin. */
    private void readVpn(List<String> row) {
        if (row.get(0).equals(vpn)) {
            origin = OptionalLong.of(Long.parseLong(row.get(1)));
        }
    }

    /** The columns are vpn, commit_no, five others, and last_time. */
    private void readEntry(List<String> row) {
        if (row.get(0).equals(vpn)) {
            commitNo = Math.max(commitNo, Long.parseLong(row.get(1)));
            timeMillis = Math.max(timeMillis, Long.parseLong(row.get(7)));
        }
    }

    /** The columns are id, vpn, epoch, seq and unit. */
    private void readSlot(List<String> row) {
        if (!row.get(1).equals(vpn)) {
            return;
        }
        hasSlots = true;
        String unit = row.get(4);
        if (unit.startsWith("0x")) {
            SlotTrailer.of(HexFormat.of().parseHex(unit, 2, unit.length()))
                    .map(trailer -> HexFormat.of().formatHex(trailer.sealedReceipt()))
                    .ifPresent(receipt -> slots.add(
                            new BackupPosition.Slot(Long.parseLong(row.get(0)), Long.parseLong(row.get(3)), receipt)));
        }
    }

    BackupPosition result() {
        if (origin.isEmpty() || commitNo == 0) {
            throw ExitCode.FAILED.failure(
                    "The dump of schema '" + schema + "' has no log of VPN '" + vpn + "'. Check --broker-schema.");
        }
        if (!hasSlots) {
            throw ExitCode.FAILED.failure("The dump shows no shared transactions in VPN '" + vpn
                    + "'. Use 'restore-point create --exec' instead.");
        }
        return new BackupPosition(origin.getAsLong(), commitNo, timeMillis, slots);
    }
}
