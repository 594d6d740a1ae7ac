package io.reprise.broker.model.replay;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How far a VPN had come in one consistent snapshot of the broker's schema. {@code reprise restore-point backup} reads it from a dump.
 *
 * @param origin the VPN's origin
 * @param commitNo the number of its last log entry
 * @param timeMillis when the snapshot was taken, and not before that entry
 * @param slots its slots that acknowledge messages, which the log may not have had yet
 */
public record BackupPosition(long origin, long commitNo, long timeMillis, List<Slot> slots) {

    /** @param receipt the encrypted list of the slot's acknowledgements, in hexadecimal */
    public record Slot(long id, long sequence, String receipt) {

        public Slot {
            if (receipt.length() % 2 != 0 || !receipt.chars().allMatch(HexFormat::isHexDigit)) {
                throw new IllegalArgumentException("The receipt of slot " + id + " is not hexadecimal");
            }
        }
    }

    public BackupPosition {
        slots = List.copyOf(slots);
    }

    /** Reads the result of {@link #format}. Returns empty for any other text. */
    public static Optional<BackupPosition> parse(String text) {
        List<String[]> parts =
                Stream.of(text.split(",", -1)).map(part -> part.split(":", -1)).toList();
        if (parts.stream().anyMatch(part -> part.length != 3)) {
            return Optional.empty();
        }
        try {
            String[] log = parts.get(0);
            return Optional.of(new BackupPosition(
                    Long.parseLong(log[0]),
                    Long.parseLong(log[1]),
                    Long.parseLong(log[2]),
                    parts.stream()
                            .skip(1)
                            .map(slot -> new Slot(Long.parseLong(slot[0]), Long.parseLong(slot[1]), slot[2]))
                            .toList()));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** Returns the form that the management API takes. */
    public String format() {
        return origin + ":" + commitNo + ":" + timeMillis
                + slots.stream()
                        .map(slot -> "," + slot.id + ":" + slot.sequence + ":" + slot.receipt)
                        .collect(Collectors.joining());
    }
}
