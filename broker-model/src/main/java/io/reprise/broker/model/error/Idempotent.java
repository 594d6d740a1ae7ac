package io.reprise.broker.model.error;

/** Lets several clients race to create the same endpoint or subscription. */
public final class Idempotent {
    private Idempotent() {}

    /** Runs the creation, and returns false instead of throwing {@code ALREADY_EXISTS}. */
    public static boolean create(Runnable creation) {
        try {
            creation.run();
            return true;
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.ALREADY_EXISTS) {
                throw e;
            }
            return false;
        }
    }
}
