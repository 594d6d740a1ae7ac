package io.reprise.broker.ra.inbound.binding;

import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.ra.inbound.destination.DestinationResolver;
import io.reprise.broker.ra.inbound.settings.ActivationProperty;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The names that this server's beans use only from their last slash on. It keeps {@code orders/eu} and {@code refunds/eu} from meeting in
 * the queue {@code eu}. Has at most two entries for each activation. Thread-safe.
 */
final class ShortenedNames {
    private final Map<EndpointBinding, List<Name>> queuesInUse = new IdentityHashMap<>();

    /** @param written the property's value */
    record Name(String bean, String vpn, ActivationProperty property, String written) {
        String used() {
            return DestinationResolver.lastPart(written);
        }

        /** A leading slash is only another spelling. */
        private boolean collidesWith(Name other) {
            return vpn.equals(other.vpn)
                    && used().equals(other.used())
                    && !relative().equals(other.relative());
        }

        private String relative() {
            return written.startsWith("/") ? written.substring(1) : written;
        }

        /** Other beans may share or read a dead message queue under any name, but a bean must not get its own dead letters. */
        private boolean isComparedWith(Name other) {
            return bean.equals(other.bean)
                    || (property == ActivationProperty.DESTINATION && other.property == property);
        }

        String describe() {
            return property.key() + " = '" + written + "' is not bound in JNDI, and is taken as '" + used()
                    + "'. If you mean '" + written + "', "
                    + (property == ActivationProperty.DLQ_JNDI_NAME
                            ? "create that queue and set useJNDI=false"
                            : "set it as destination, with useJNDI=false")
                    + ". Otherwise write '" + used() + "'.";
        }
    }

    /** Two different names lead to one queue. */
    static final class CollisionException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private CollisionException(Name second, Name first) {
            super("'" + first.written() + "' of " + first.bean() + " already leads to the queue '" + first.used()
                    + "'. " + second.describe());
        }
    }

    static ShortenedNames of(BrokerSpi broker) {
        return broker.shared(ShortenedNames.class, ShortenedNames::new);
    }

    /** Replaces the names by which a bean uses queues. After a {@link CollisionException} it has none. */
    synchronized void claim(EndpointBinding bean, List<Name> queues) {
        queuesInUse.put(bean, queues);
        for (Name name : queues) {
            Optional<Name> first = queuesInUse.values().stream()
                    .flatMap(List::stream)
                    .filter(name::isComparedWith)
                    .filter(name::collidesWith)
                    .findFirst();
            if (first.isPresent()) {
                release(bean);
                throw new CollisionException(name, first.get());
            }
        }
    }

    synchronized void release(EndpointBinding bean) {
        queuesInUse.remove(bean);
    }
}
