package io.reprise.broker.engine.simulation;

import java.util.function.Predicate;

/** A consumer's selector, with an implementation that does not use the broker's. */
enum Selection {
    ALL("", key -> true),
    PROPERTY("k = 0", key -> key == 0),
    RANGE("k > 0", key -> key > 0),
    /** The broker indexes correlation ids. */
    CORRELATION_ID("JMSCorrelationID = 'k1'", key -> key == 1);

    final String text;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Predicate<Integer> keys;

    Selection(String text, Predicate<Integer> keys) {
        this.text = text;
        this.keys = keys;
    }

    boolean selects(ExpectedCopy copy) {
        return selects(copy.sent);
    }

    boolean selects(ConfirmedMessage sent) {
        return selects(sent.send());
    }

    boolean selects(Send send) {
        return keys.test(send.key());
    }
}
