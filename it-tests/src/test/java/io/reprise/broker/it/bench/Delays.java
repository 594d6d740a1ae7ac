package io.reprise.broker.it.bench;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/**
 * The delays that a {@link Networked} run has added; all zero in any other run.
 *
 * @param serverFlushes those of Artemis's journal and of the transaction log
 */
record Delays(Counter roundTrips, Counter databaseFlushes, Counter serverFlushes) {
    static final String FILE_PROPERTY = "bench.delayCounters";
    private static final int SWITCH_OFFSET = 6 * Long.BYTES;
    private static final int FILE_BYTES = SWITCH_OFFSET + 1;

    record Counter(long count, long nanos) {
        private static Counter read(ByteBuffer file) {
            return new Counter(file.getLong(), file.getLong());
        }

        private Counter since(Counter before) {
            return new Counter(count - before.count, nanos - before.nanos);
        }

        private String perMessage(double messages) {
            return count == 0
                    ? "0"
                    : String.format(Locale.ROOT, "%.2f × %.2f ms", count / messages, nanos / 1e6 / count);
        }
    }

    /** Whether this JVM was started with the library that adds the delays. */
    static boolean areAvailable() {
        return System.getProperty(FILE_PROPERTY) != null;
    }

    static byte[] newFile(boolean added) {
        byte[] file = new byte[FILE_BYTES];
        file[SWITCH_OFFSET] = (byte) (added ? 1 : 0);
        return file;
    }

    /** Switches the delays on or off in every process. */
    static void setAdded(boolean added) throws IOException {
        if (areAvailable()) {
            try (RandomAccessFile file = new RandomAccessFile(System.getProperty(FILE_PROPERTY), "rw")) {
                file.seek(SWITCH_OFFSET);
                file.writeBoolean(added);
            }
        }
    }

    static Delays now() {
        try {
            ByteBuffer file = ByteBuffer.wrap(
                            areAvailable()
                                    ? Files.readAllBytes(Path.of(System.getProperty(FILE_PROPERTY)))
                                    : new byte[FILE_BYTES])
                    .order(ByteOrder.nativeOrder());
            return new Delays(Counter.read(file), Counter.read(file), Counter.read(file));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    Delays since(Delays before) {
        return new Delays(
                roundTrips.since(before.roundTrips),
                databaseFlushes.since(before.databaseFlushes),
                serverFlushes.since(before.serverFlushes));
    }

    boolean isEmpty() {
        return roundTrips.count + databaseFlushes.count + serverFlushes.count == 0;
    }

    /** Formats how many delays of each kind a message had, and their mean length. */
    String perMessage(double messages) {
        return "round trips %s, database flushes %s, server flushes %s"
                .formatted(
                        roundTrips.perMessage(messages),
                        databaseFlushes.perMessage(messages),
                        serverFlushes.perMessage(messages));
    }
}
