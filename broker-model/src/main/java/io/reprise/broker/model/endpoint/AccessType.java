package io.reprise.broker.model.endpoint;

/** How an endpoint distributes messages among its flows. */
public enum AccessType implements SempName {
    /** One flow receives all messages, and the others stand by. */
    EXCLUSIVE("exclusive"),
    /** Messages are distributed round-robin among the flows that have capacity. */
    NON_EXCLUSIVE("non-exclusive");

    private final String sempName;

    AccessType(String sempName) {
        this.sempName = sempName;
    }

    @Override
    public String sempName() {
        return sempName;
    }
}
