package io.reprise.broker.ra.jms;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.BrokerSpi;
import java.lang.ref.Cleaner;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Releases the resources of connections that an application dropped without closing them, and logs a warning. There is one per broker,
 * so that its thread ends with the deployment. Thread-safe.
 */
public final class LeakDetector {
    private static final System.Logger LOG = SafeLogger.of(LeakDetector.class);

    private final Cleaner cleaner = Cleaner.create();

    private LeakDetector() {}

    public interface Watch {
        /** Ends the registration because the object was closed. The release action does not run. */
        void cancel();
    }

    public static LeakDetector of(BrokerSpi broker) {
        return broker.shared(LeakDetector.class, LeakDetector::new);
    }

    /**
     * Runs {@code release}, which must not reference {@code owner}, on the detector's thread once the owner has been
     * garbage collected. The warning starts with {@code description}.
     */
    public Watch watch(Object owner, String description, Runnable release) {
        AtomicBoolean cancelled = new AtomicBoolean();
        Cleaner.Cleanable registration = cleaner.register(owner, () -> {
            if (!cancelled.get()) {
                releaseLeaked(description, release);
            }
        });
        return () -> {
            cancelled.set(true);
            registration.clean();
        };
    }

    private static void releaseLeaked(String description, Runnable release) {
        LOG.log(
                System.Logger.Level.WARNING,
                description + " was not closed. Releasing its resources. Close every Connection and JMSContext.");
        try {
            release.run();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, description + " could not be released", e);
        }
    }
}
