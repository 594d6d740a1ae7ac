package io.reprise.broker.model.management;

import java.util.Locale;

/** The state of a prepared XA branch that its transaction manager has not completed. */
public enum TransactionState {
    IN_DOUBT,
    HEURISTICALLY_COMMITTED,
    HEURISTICALLY_ROLLED_BACK;

    /** Returns the name used by the management API. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
