package io.reprise.broker.engine.testing;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.RedeliverySpi;
import io.reprise.broker.model.vpn.Caller;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Returns a message to its endpoint once the transaction that should have acknowledged it is stored. Thread-safe. */
final class LostAcknowledgement {
    private final CallScope scope;
    private final Delivery delivery;
    private boolean returned;

    LostAcknowledgement(CallScope scope, Delivery delivery) {
        this.scope = scope;
        this.delivery = delivery;
    }

    /** Returns the same outcome, but reports it only after the return. A consumer that closes could otherwise return the message first. */
    PendingOutcome after(PendingOutcome commit) {
        commit.whenDecided(Runnable::run, this::after);
        return new PendingOutcome() {
            @Override
            public CommitOutcome await() {
                return after(commit.await());
            }

            @Override
            public void whenSettled(Executor executor, Consumer<CommitOutcome> listener) {
                commit.whenSettled(executor, outcome -> listener.accept(after(outcome)));
            }

            @Override
            public void whenDecided(Executor executor, Consumer<CommitOutcome> listener) {
                commit.whenDecided(executor, outcome -> listener.accept(after(outcome)));
            }
        };
    }

    private CommitOutcome after(CommitOutcome outcome) {
        if (outcome instanceof CommitOutcome.Stored) {
            deliverAgain();
        }
        return outcome;
    }

    /** Counts the attempt, so that the next delivery is marked as redelivered, and then ends its back-off. */
    synchronized void deliverAgain() {
        if (returned) {
            return;
        }
        returned = true;
        try {
            VpnEpoch epoch = scope.epoch();
            epoch.core().dispatch().tokens().settle(delivery, own -> {
                PendingOutcome counted = own.fail();
                counted.whenDecided(epoch.background(), result -> endBackOff(epoch, own.ref()));
                return counted;
            });
        } catch (BrokerException restarted) {
            // The recovered VPN delivers the message again by itself.
        }
    }

    private void endBackOff(VpnEpoch epoch, AckRef ref) {
        EndpointConfig endpoint = epoch.core().directory().byId(ref.endpointId());
        try {
            if (endpoint != null) {
                scope.host()
                        .instance(RedeliverySpi.class)
                        .messages(Caller.management(scope.caller().vpnName()), endpoint.kind(), endpoint.name())
                        .releaseOne(ref.msgId());
            }
        } catch (BrokerException notDelayed) {
            // The endpoint has no back-off, or the message has reached its delivery limit.
        }
    }
}
