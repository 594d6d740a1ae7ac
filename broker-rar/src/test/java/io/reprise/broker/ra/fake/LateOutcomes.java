package io.reprise.broker.ra.fake;

import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A broker that stores acknowledgements as usual, but reports their outcomes to its listeners only when the test says so. Thread-safe. */
public final class LateOutcomes {
    private final CompletableFuture<CommitOutcome> stored = new CompletableFuture<>();
    private final CompletableFuture<CommitOutcome> reported = new CompletableFuture<>();

    private volatile boolean holding;

    /** Holds back the outcomes of acknowledgements from now on. */
    public void hold() {
        holding = true;
    }

    public BrokerSpi decorate(BrokerSpi broker) {
        return new LateBroker(broker).proxy();
    }

    /** Waits for the first acknowledgement, and returns its outcome. */
    public CommitOutcome awaitStored() {
        return stored.orTimeout(SOON_SECONDS, TimeUnit.SECONDS).join();
    }

    /** Reports this outcome for the acknowledgements so far. Later ones are reported at once. */
    public void report(CommitOutcome outcome) {
        reported.complete(outcome);
    }

    final class LateBroker extends Decorator<BrokerSpi> {
        LateBroker(BrokerSpi broker) {
            super(BrokerSpi.class, broker);
        }

        public VpnSpi vpn(String name, ClientIdentity client) {
            return new LateVpn(target.vpn(name, client)).proxy();
        }
    }

    final class LateVpn extends Decorator<VpnSpi> {
        LateVpn(VpnSpi vpn) {
            super(VpnSpi.class, vpn);
        }

        public VpnSpi named(String clientName) {
            return new LateVpn(target.named(clientName)).proxy();
        }

        public @Nullable PendingOutcome trySubmit(WorkUnit unit) {
            return null;
        }

        public PendingOutcome submit(WorkUnit unit) {
            if (!holding || unit.acknowledgements().isEmpty() || reported.isDone()) {
                return target.submit(unit);
            }
            target.submit(unit).whenSettled(Runnable::run, stored::complete);
            HeldCommit held = new HeldCommit(reported::join);
            var unused = reported.thenRun(held::await);
            return held;
        }
    }
}
