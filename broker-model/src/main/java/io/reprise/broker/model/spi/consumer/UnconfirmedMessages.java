package io.reprise.broker.model.spi.consumer;

/** The activation property that lets a bean run ahead of its commits, as the adapter and the {@code reprise} command share it. */
public final class UnconfirmedMessages {
    public static final String PROPERTY = "maxUnconfirmedMessages";

    /** The default for a transacted bean with several sessions. */
    public static final int DEFAULT_LIMIT = 256;

    private UnconfirmedMessages() {}
}
