package io.reprise.broker.ra.outbound;

import jakarta.jms.Session;
import jakarta.resource.spi.InvalidPropertyException;
import java.util.List;

/** How the connections of a factory behave: the values of its {@code connectionMode} property. */
enum ConnectionMode {
    /** Pooled and enlisted in JTA. Outside JTA, local transactions and client acknowledgement are available. */
    LOCAL_TRANSACTIONS("local-transactions"),
    /** Pooled and enlisted in JTA. Outside JTA, a session acknowledges automatically [JMS 3.1 §12.3]. */
    MANAGED("managed"),
    /** As in Java SE: no pool, no enlistment and none of the Jakarta EE restrictions. */
    UNMANAGED("unmanaged");

    private final String text;

    ConnectionMode(String text) {
        this.text = text;
    }

    static ConnectionMode parse(String text) throws InvalidPropertyException {
        for (ConnectionMode mode : values()) {
            if (mode.text.equals(text)) {
                return mode;
            }
        }
        throw new InvalidPropertyException("connectionMode '" + text + "', allowed: " + List.of(values()));
    }

    /** Returns the mode of a session that is created outside a JTA transaction. */
    int sessionMode(int requested) {
        boolean manual = requested == Session.SESSION_TRANSACTED || requested == Session.CLIENT_ACKNOWLEDGE;
        return this == MANAGED && manual ? Session.AUTO_ACKNOWLEDGE : requested;
    }

    @Override
    public String toString() {
        return text;
    }
}
