package io.reprise.broker.model.spi.artemis;

import io.reprise.broker.model.spi.BrokerSpi;
import java.util.function.BiPredicate;

/**
 * Tells a generic {@code acceptor} from a {@code remote-acceptor}. They look alike in the running Artemis, and only the adapter reads the
 * management model. Thread-safe.
 */
public final class GenericAcceptors {
    private volatile BiPredicate<String, String> model = (server, name) -> false;

    public static GenericAcceptors of(BrokerSpi broker) {
        return broker.shared(GenericAcceptors.class, GenericAcceptors::new);
    }

    /** @param value takes the names of a server and an acceptor */
    public void setModel(BiPredicate<String, String> value) {
        model = value;
    }

    public boolean contains(String server, String name) {
        return model.test(server, name);
    }
}
