package io.reprise.broker.model.error;

/** Lets several clients race to create the same endpoint or subscription. */
public final class Idempotent {
    private Idempotent() {}

    /** Runs the creation, and ignores {@code ALREADY_EXISTS}. */
    public static void create(Runnable creation) {
        try {
            creation.run();
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.ALREADY_EXISTS) {
                throw e;
            }
        }
    }
}
