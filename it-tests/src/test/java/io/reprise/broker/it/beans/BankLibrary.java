package io.reprise.broker.it.beans;

/** A library in {@code WEB-INF/lib} that reports every cause from one line. */
public final class BankLibrary {
    private BankLibrary() {}

    public static void refuse(String reason) {
        throw new IllegalStateException("The card is " + reason);
    }
}
