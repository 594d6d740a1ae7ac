package io.reprise.broker.ra.core.drain;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.declaration.DeclarationRefresh;
import io.reprise.broker.model.spi.transfer.ArtemisDrain;
import io.reprise.broker.ra.artemis.ArtemisNames;
import io.reprise.broker.ra.artemis.EmbeddedArtemis;
import io.reprise.broker.ra.environment.AdapterExecutor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The drain's background work: it prepares for a move that the installer has announced, and then checks periodically. Thread-safe. */
public final class DrainWatch {
    private static final System.Logger LOG = SafeLogger.of(DrainWatch.class);
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final Duration RETRY = Duration.ofMillis(200);
    private static final Duration CONNECTION_WAIT = Duration.ofSeconds(60);

    private final Drain drain;
    private final EmbeddedArtemis artemis;
    private final AdapterExecutor executor;
    private final Path arrivalFile =
            Path.of(System.getProperty("jboss.server.config.dir", "."), ArtemisDrain.ARRIVAL_FILE);
    private final CountDownLatch arrived = new CountDownLatch(Files.exists(arrivalFile) ? 1 : 0);

    private DrainWatch(Drain drain, EmbeddedArtemis artemis, AdapterExecutor executor) {
        this.drain = drain;
        this.artemis = artemis;
        this.executor = executor;
    }

    /** Starts the broker's watch, unless another adapter has or this is not WildFly. It ends with the executor. */
    public static void start(BrokerSpi broker, AdapterExecutor executor, InstantSource clock) {
        EmbeddedArtemis.find().ifPresent(artemis -> {
            Drain drain = new Drain(broker, artemis::stores, ArtemisNames.isReplaceMode(), clock);
            if (broker.shared(ArtemisDrain.Registry.class, ArtemisDrain.Registry::new)
                    .offer(drain)) {
                DrainWatch watch = new DrainWatch(drain, artemis, executor);
                DeclarationRefresh.of(broker).beforeConnections(watch::awaitArrival);
                executor.execute(watch::runOnce);
            }
        });
    }

    private void runOnce() {
        try {
            if (arrived.getCount() > 0) {
                arrive();
            }
            artemis.restoreDeliveryLimits();
            drain.check();
        } catch (BrokerException | IllegalStateException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot check what is left in Artemis", e);
        } finally {
            executor.schedule(arrived.getCount() > 0 ? RETRY : INTERVAL, this::runOnce);
        }
    }

    /** Throws while either broker is unavailable. Any other failure must not keep the applications waiting. */
    private void arrive() {
        try {
            drain.arrive();
            Files.delete(arrivalFile);
        } catch (IOException | RuntimeException e) {
            if (e instanceof BrokerException refusal
                    && (refusal.code().retryable() || refusal.code() == ErrorCode.OUTCOME_UNKNOWN)) {
                throw refusal;
            }
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Cannot prepare the move from Artemis that " + arrivalFile + " announces",
                    e);
        }
        arrived.countDown();
    }

    /** A message that is sent earlier would miss a subscription, or overtake older ones. */
    private void awaitArrival() {
        try {
            if (arrived.getCount() == 0 || arrived.await(CONNECTION_WAIT.toSeconds(), TimeUnit.SECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new BrokerException(ErrorCode.VPN_STARTING, "The broker has not yet taken over Artemis's subscriptions");
    }
}
