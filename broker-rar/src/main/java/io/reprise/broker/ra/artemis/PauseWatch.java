package io.reprise.broker.ra.artemis;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration;
import io.reprise.broker.model.spi.artemis.ConfigurationMapping;
import io.reprise.broker.model.spi.declaration.DeclarationRefresh;
import io.reprise.broker.model.spi.declaration.PausedDestinations;
import io.reprise.broker.model.vpn.Broker;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** In replace mode, makes the default VPN follow the pauses of Artemis's queues and topics. Used by one thread at a time. */
final class PauseWatch {
    private static final System.Logger LOG = SafeLogger.of(PauseWatch.class);

    private final BrokerSpi broker;
    private final Supplier<Optional<Set<String>>> pausedAddresses;
    private @Nullable PausedDestinations applied;
    private PausedDestinations reported = PausedDestinations.NONE;

    /** @param pausedAddresses returns empty while Artemis is not running */
    PauseWatch(BrokerSpi broker, Supplier<Optional<Set<String>>> pausedAddresses) {
        this.broker = broker;
        this.pausedAddresses = pausedAddresses;
    }

    void runOnce() {
        try {
            pausedAddresses
                    .get()
                    .map(PauseWatch::destinations)
                    .filter(paused -> !paused.equals(applied))
                    .ifPresent(this::apply);
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot read the pauses of Artemis", e);
        }
    }

    private void apply(PausedDestinations paused) {
        try {
            broker.vpn(Broker.DEFAULT_VPN).requireAvailable();
            // A queue may be paused as soon as it is declared.
            DeclarationRefresh.of(broker).run(Broker.DEFAULT_VPN);
            broker.administration(Broker.DEFAULT_VPN)
                    .followPauses(node(), Objects.requireNonNullElse(applied, PausedDestinations.NONE), paused);
            applied = paused;
        } catch (BrokerException e) {
            if (!paused.equals(reported)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "A pause or resume in Artemis has no effect yet: {0}",
                        e.getMessage());
            }
        }
        reported = paused;
    }

    /** A single server's name can change at each start, as in a container. */
    private String node() {
        return broker.coordination().isPresent() ? broker.cluster().localNode() : "this server";
    }

    private static PausedDestinations destinations(Set<String> addresses) {
        return new PausedDestinations(
                addresses.stream()
                        .flatMap(address -> ConfigurationMapping.queueOf(address).stream())
                        .collect(Collectors.toSet()),
                addresses.stream()
                        .filter(address -> address.startsWith(ArtemisConfiguration.TOPIC_PREFIX))
                        .map(ArtemisNames::withoutPrefix)
                        .collect(Collectors.toSet()));
    }
}
