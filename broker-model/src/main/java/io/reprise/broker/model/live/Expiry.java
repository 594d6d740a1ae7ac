package io.reprise.broker.model.live;

/** Expiration times of messages for subscribers without a queue, in Unix milliseconds. 0 means that a message never expires. */
public final class Expiry {
    private Expiry() {}

    /** Returns the expiration time of a message. A time to live too large to add means never. */
    public static long of(long arrivalMillis, long ttlMillis) {
        return ttlMillis == 0 ? 0 : Math.max(0, arrivalMillis + ttlMillis);
    }

    public static boolean hasPassed(long expirationMillis, long nowMillis) {
        return expirationMillis != 0 && expirationMillis <= nowMillis;
    }
}
