package io.reprise.broker.ra.core.drain;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.management.VpnView;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.declaration.DeclarationRefresh;
import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.model.spi.transfer.EndpointBacklog;
import io.reprise.broker.model.spi.transfer.EndpointKey;
import io.reprise.broker.model.spi.transfer.Transfers;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.artemis.ArtemisQueue;
import io.reprise.broker.ra.core.message.CoreNames;
import io.reprise.broker.ra.core.message.MessageIdAliases;
import io.reprise.broker.ra.core.message.TemporaryNames;
import io.reprise.broker.ra.inbound.activation.EndpointActivation;
import io.reprise.broker.ra.jms.DeclaredQueues;
import io.reprise.broker.ra.wire.WireClient;
import java.util.List;

/** The VPN that takes Artemis's place, with an administrator's rights. Thread-safe. */
record DefaultVpn(BrokerSpi broker) {
    private static final Caller CALLER = Caller.management(Broker.DEFAULT_VPN);

    VpnSpi connection() {
        return broker.routing().connect(CALLER);
    }

    Transfers transfers() {
        return broker.routing().transfers(Broker.DEFAULT_VPN);
    }

    /** Where the engine has no subscriber's text, a bean that is deployed on this server supplies its own. */
    List<EndpointBacklog> backlogs() {
        List<EndpointActivation> beans =
                broker.shared(Activations.class, Activations::new).ofType(EndpointActivation.class);
        return transfers().backlogs().stream()
                .map(backlog -> backlog.subscriber() == null ? withTextOfBean(backlog, beans) : backlog)
                .toList();
    }

    private static EndpointBacklog withTextOfBean(EndpointBacklog backlog, List<EndpointActivation> beans) {
        return beans.stream()
                .flatMap(bean -> bean.subscriberText(Broker.DEFAULT_VPN, backlog.endpoint()).stream())
                .findFirst()
                .map(backlog::withSubscriber)
                .orElse(backlog);
    }

    VpnEndpoints endpoints() {
        return broker.routing().endpoints(CALLER);
    }

    EndpointMessages messages(EndpointKey endpoint) {
        return broker.redelivery().messages(CALLER, endpoint.kind(), endpoint.name());
    }

    boolean has(EndpointKey endpoint) {
        return endpoints().endpoint(endpoint.kind(), endpoint.name()).isPresent();
    }

    boolean isEnabled() {
        return broker.administration(Broker.DEFAULT_VPN).vpn().settings().enabled();
    }

    /** Reverses {@link Transfers#disable}. The messages of a failed copy return first, or later ones would overtake them. */
    void reopen(boolean enable) {
        transfers().cancelReservation();
        AdministrationSpi administration = broker.administration(Broker.DEFAULT_VPN);
        VpnView view = administration.vpn();
        VpnSettings wanted = view.settings()
                .with(VpnAttributes.ENABLED, enable || view.settings().enabled())
                .with(VpnAttributes.EXPIRE_WHILE_DISABLED, true);
        if (!wanted.equals(view.settings())) {
            administration.changeVpn(wanted, view.version());
        }
    }

    /** Creates the counterpart of Artemis's queue, with its declared settings if it has any. */
    void create(ArtemisQueue queue) {
        String name = Counterparts.endpoint(queue).name();
        if (queue.subscription()) {
            TopicFilter topic = Counterparts.topic(queue, names());
            DeclarationRefresh.of(broker).prepareTopic(Broker.DEFAULT_VPN, topic.text());
            deleteIfOutdated(queue);
            transfers().adoptSubscription(name, topic, Counterparts.selector(queue));
        } else {
            new DeclaredQueues(broker, CALLER, connection()).resolveOrCreate(name, true);
        }
    }

    /** An earlier move may have left an empty subscription that its subscriber has changed on Artemis since. */
    private void deleteIfOutdated(ArtemisQueue queue) {
        if (!isEnabled()) {
            EndpointKey key = Counterparts.endpoint(queue);
            transfers().backlogs().stream()
                    .filter(backlog -> backlog.key().equals(key)
                            && backlog.allMessages() == 0
                            && Counterparts.differ(backlog, queue, names()))
                    .forEach(backlog -> endpoints()
                            .deleteEndpoint(
                                    key.kind(), key.name(), backlog.endpoint().version()));
        }
    }

    CoreNames names() {
        return new CoreNames(
                new WireClient(Broker.DEFAULT_VPN, ClientIdentity.DEFAULT, connection()),
                new TemporaryNames(),
                new MessageIdAliases());
    }
}
