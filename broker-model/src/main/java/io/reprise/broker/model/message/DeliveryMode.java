package io.reprise.broker.model.message;

/** The delivery guarantee of a message. The ordinals are stored, so add new constants only at the end. */
public enum DeliveryMode {
    /** Best effort. The send is not acknowledged, and storing the message for endpoints is not guaranteed. */
    DIRECT("Direct"),
    /** Guaranteed. A send returns once the message has passed all checks, and the next commit stores it. */
    NON_PERSISTENT("Non-Persistent"),
    /** Guaranteed; a send returns when it is stored durably. */
    PERSISTENT("Persistent");

    private final String headerName;

    DeliveryMode(String headerName) {
        this.headerName = headerName;
    }

    /** Returns the value of the HTTP header {@code Solace-Delivery-Mode}. */
    public String headerName() {
        return headerName;
    }

    public boolean isGuaranteed() {
        return this != DIRECT;
    }

    /** Returns the mode in which an endpoint stores the message. A direct message becomes non-persistent. */
    public DeliveryMode onEndpoint() {
        return this == DIRECT ? NON_PERSISTENT : this;
    }

    /** Returns the mode that an endpoint's consumer sees. A stored direct message is non-persistent. */
    public DeliveryMode promoted() {
        return this == DIRECT ? NON_PERSISTENT : this;
    }
}
