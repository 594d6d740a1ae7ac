package io.reprise.broker.engine.log;

/**
 * Encodes lane numbers. A lane groups the messages of a backlog that share these values [LOG.md L14]:
 * <ul>
 *   <li>Bits 0–3 are the delivery priority, which is 4 if the endpoint ignores priorities.
 *   <li>Bits 4–9 are the expiry bucket: 0 if the message never expires, otherwise 1 + log2 of its time to live in
 *       seconds.
 *   <li>Bits 10–13 are reserved, and always 0.
 *   <li>Bits 14–23 are the partition. A message that moves from a partitioned queue to another endpoint keeps them, so
 *       that a retry can restore the partition.
 * </ul>
 */
public final class Lanes {
    public static final int PRIORITIES = 10;

    private static final int PRIORITY_MASK = 0xF;
    private static final int BUCKET_SHIFT = 4;
    private static final int BUCKET_MASK = 0x3F;
    private static final int PARTITION_SHIFT = 14;

    private Lanes() {}

    /** Returns the lane for a priority (0–9) and a remaining time to live (0 means unlimited). */
    public static int backlog(int priority, long timeToLiveMillis) {
        return priority | bucket(timeToLiveMillis) << BUCKET_SHIFT;
    }

    public static int withPartition(int lane, int partition) {
        return lane & (1 << PARTITION_SHIFT) - 1 | partition << PARTITION_SHIFT;
    }

    public static int partition(int lane) {
        return lane >>> PARTITION_SHIFT;
    }

    public static int priority(int lane) {
        return lane & PRIORITY_MASK;
    }

    public static boolean expires(int lane) {
        return (lane >> BUCKET_SHIFT & BUCKET_MASK) != 0;
    }

    private static int bucket(long timeToLiveMillis) {
        if (timeToLiveMillis == 0) {
            return 0;
        }
        long seconds = timeToLiveMillis / 1000;
        return seconds <= 1 ? 1 : 1 + (63 - Long.numberOfLeadingZeros(seconds));
    }
}
