package io.reprise.broker.model.spi.access;

import io.reprise.broker.model.error.BrokerException;
import java.util.function.Consumer;

/** Tells whatever holds a login that its user was removed, or that the rights that it was given have changed. Thread-safe; never blocks. */
@FunctionalInterface
public interface LoginWatch {
    /** For a login that no realm can withdraw, such as a token's. */
    LoginWatch NONE = withdrawn -> () -> {};

    /**
     * Starts to watch. The holder must run the result when it ends.
     *
     * @param withdrawn runs at most once, on the thread that checks all logins, and must end the holder without waiting for it
     */
    Runnable start(Consumer<BrokerException> withdrawn);
}
