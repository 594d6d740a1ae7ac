package io.reprise.broker.model.spi;

import io.reprise.broker.model.error.BrokerException;
import java.util.function.Supplier;

/** The refusal of a start that the log does not reach back to. The engine names no option in it, because each interface has its own. */
public final class GapRefusal {
    /** Ends the message of such a refusal. */
    public static final String WAY_ON = "accepting the gap";

    private GapRefusal() {}

    /** Runs a call, and completes such a refusal with the option that accepts the gap. */
    public static <T> T naming(String option, Supplier<T> call) {
        try {
            return call.get();
        } catch (BrokerException e) {
            throw naming(option, e);
        }
    }

    /** Returns any other refusal as it is. */
    public static BrokerException naming(String option, BrokerException refusal) {
        String message = String.valueOf(refusal.getMessage());
        return message.endsWith(WAY_ON)
                ? new BrokerException(refusal.code(), message + " with " + option + "=true", refusal)
                : refusal;
    }
}
