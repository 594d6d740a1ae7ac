package io.reprise.broker.ra.jms;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.Idempotent;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.EndpointAdministration;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.artemis.ConfigurationMapping;
import io.reprise.broker.model.spi.declaration.DeclarationRefresh;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.artemis.ArtemisNames;
import jakarta.jms.JMSException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.qpid.jms.JmsDestination;
import org.jspecify.annotations.Nullable;

/**
 * Creates a declared queue that does not exist at its first use. One that the messaging subsystem lists gets the settings of the
 * server's configuration. Any other provider's object gets the Jakarta Messaging defaults. Thread-safe.
 */
public final class DeclaredQueues {
    private static final Logger LOG = SafeLogger.of(DeclaredQueues.class);

    private final VpnSpi vpn;
    private final EndpointAdministration endpoints;
    private final DeclarationRefresh declarations;
    private final @Nullable RecentQueues recent;

    /** @param vpn the caller's view, whose access rules apply */
    public DeclaredQueues(BrokerSpi broker, Caller caller, VpnSpi vpn) {
        this(broker, caller, vpn, null);
    }

    /** With {@code recent}, the lookups for sends are cached. */
    DeclaredQueues(BrokerSpi broker, Caller caller, VpnSpi vpn, @Nullable RecentQueues recent) {
        this.recent = recent;
        this.vpn = vpn;
        this.endpoints = broker.routing().endpoints(caller);
        this.declarations = DeclarationRefresh.of(broker);
    }

    /**
     * Returns the queue that a name refers to, and creates it if it is declared. An existing queue of exactly that name
     * always takes precedence. An unknown name is returned unchanged.
     *
     * @param declared whether the name comes from another provider's destination object
     */
    public String resolveOrCreate(String name, boolean declared) {
        return resolveOrCreate(name, declared, false);
    }

    /** Whether a plain name refers to a queue that exists or is declared. */
    public boolean isKnown(String name) {
        String plain = ArtemisNames.withoutPrefix(name);
        return find(name).or(() -> find(plain)).isPresent() || declarations.hasQueue(plain);
    }

    private String resolveOrCreate(String name, boolean declared, boolean sending) {
        String plain = ArtemisNames.withoutPrefix(name);
        Optional<String> existing = find(name).or(() -> find(plain));
        if (existing.isPresent()) {
            return existing.get();
        }
        if (!declared && !declarations.hasQueue(plain)) {
            return name;
        }
        if (plain.equals(ConfigurationMapping.DEAD_LETTER_QUEUE)) {
            return EndpointName.DEAD_MESSAGE_QUEUE.text();
        }
        if (sending) {
            vpn.requirePublish(Message.to(TopicName.queueTopic(plain)).build());
        }
        declarations.createQueue(vpn.name(), plain);
        if (find(plain).isEmpty()) {
            create(EndpointName.ofNew(plain).text());
        }
        return plain;
    }

    /**
     * Resolves a permanent queue and creates it if it is declared. Returns any other destination unchanged.
     *
     * @param sending whether the client needs the right to publish to a queue in order to create it
     */
    JmsDestination resolveOrCreate(JmsDestination destination, boolean sending) throws JMSException {
        if (!(destination instanceof RepriseQueue queue) || Destinations.hasOptions(true, queue.getAddress())) {
            return destination;
        }
        try {
            Supplier<String> lookup = () -> resolveOrCreate(queue.getAddress(), queue.isDeclared(), sending);
            String name = sending && recent != null ? recent.resolve(queue, lookup) : lookup.get();
            return name.equals(queue.getAddress()) ? queue : new RepriseQueue(name);
        } catch (BrokerException e) {
            if (queue.isDeclared()) {
                throw JmsErrors.of(e);
            }
            return queue; // The send or bind that follows reports the failure, possibly to a completion listener.
        }
    }

    /** Returns the name under which a queue exists, which for {@code DLQ} can be that of the dead message queue. */
    private Optional<String> find(String name) {
        return endpoints
                .endpoint(EndpointKind.QUEUE, name)
                .map(queue -> name.equals(ConfigurationMapping.DEAD_LETTER_QUEUE) ? queue.name() : name);
    }

    private void create(String name) {
        Idempotent.create(() -> {
            endpoints.createEndpoint(
                    EndpointKind.QUEUE, name, EndpointSettings.standard(EndpointKind.QUEUE), List.of());
            LOG.log(Level.INFO, "Created the declared queue ''{0}'' in VPN ''{1}''", name, vpn.name());
        });
    }
}
