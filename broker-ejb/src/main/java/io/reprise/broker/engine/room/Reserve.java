package io.reprise.broker.engine.room;

/**
 * The last part of a quota, which is kept for endpoints that hold little: at most a quarter of what is still free.
 *
 * <p>With 1,000 MB free, a queue whose consumer stops can grow to 200 MB, which leaves 800 MB. The next can grow to 160 MB. With a fixed
 * allowance instead, a few such queues would use up the reserve.
 *
 * @param quotaBytes 0 if there is no limit
 */
public record Reserve(long quotaBytes, long percent) {
    private static final int FREE_PER_HELD = 4;

    public static Reserve none(long quotaBytes) {
        return new Reserve(quotaBytes, 0);
    }

    public boolean exists() {
        return quotaBytes > 0 && percent > 0;
    }

    /** Returns the part of the quota that any endpoint may fill. */
    public long unreservedBytes() {
        return quotaBytes - quotaBytes * percent / 100;
    }

    /** Returns the usage at which the margin ends; see {@link Room}. */
    long marginEndBytes() {
        return (unreservedBytes() + quotaBytes) / 2;
    }

    long reservedBytes() {
        return quotaBytes - unreservedBytes();
    }

    /** Returns the usage at which the last tenth of the reserve begins. Only endpoints that hold little may ever use that part. */
    long lastTenthFromBytes() {
        return quotaBytes - reservedBytes() / 10;
    }

    /** Returns the size of the largest message that the reserve lets an endpoint add. The caller checks the quota itself. */
    long maxMessageBytes(long usedBytes, long heldBytes) {
        boolean holdsLittle = heldBytes * FREE_PER_HELD <= Math.max(0, quotaBytes - usedBytes);
        return !exists() || holdsLittle ? Long.MAX_VALUE : unreservedBytes() - usedBytes;
    }

    /** Returns how much an endpoint may add in one batch, after which it is outside the reserve or still holds little. */
    long maxBatchBytes(long usedBytes, long heldBytes) {
        long whileLittle = (quotaBytes - usedBytes - heldBytes * FREE_PER_HELD) / (FREE_PER_HELD + 1);
        return exists() ? Math.max(unreservedBytes() - usedBytes, whileLittle) : Long.MAX_VALUE;
    }
}
