package io.reprise.broker.ra.mqtt;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.session.SessionChange;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.vpn.Caller;
import java.util.Optional;
import java.util.OptionalLong;

/** Publishes a disconnected session's will and expires it. Uses only stored records, so it survives a restart. */
record OfflineSession(SessionStore store, SessionQueues queues, EndAlarms alarms) {
    private static final System.Logger LOG = SafeLogger.of(OfflineSession.class);

    /** Publishes the will, and ends the session if it has expired or missed a message. Returns the next due time (epoch ms), or empty if gone. */
    OptionalLong review(long nowMillis) {
        SessionHeader header = store.header().orElse(null);
        Optional<String> reasonToEnd = header == null ? Optional.empty() : SessionQueues.reasonToEnd(store);
        if (header != null && reasonToEnd.isPresent()) {
            // The reason is deleted with the queue, and the rest of the session must not survive a crash after that.
            header = header.expiringAtOnce();
            store.commit(store.set(header));
            alarms.raise(store.id(), reasonToEnd.get());
        }
        if (header == null
                || header.expirySeconds() == 0
                || (!header.isConnected() && header.expiresMillis() <= nowMillis)) {
            end();
            return OptionalLong.empty();
        }
        if (header.isConnected()) {
            header = header.disconnectedAt(nowMillis);
            store.commit(store.set(header));
        }
        Will will = store.will().orElse(null);
        if (will != null) {
            long dueMillis = header.disconnectedMillis() + will.delaySeconds() * 1000;
            if (dueMillis > nowMillis) {
                return OptionalLong.of(Math.min(dueMillis, header.expiresMillis()));
            }
            publish(will, header.owner());
        }
        return OptionalLong.of(header.expiresMillis());
    }

    /** Deletes the session, publishing a will that is still delayed [MQTT-3.1.2-8]. */
    void end() {
        if (store.read("").isEmpty()) {
            return;
        }
        store.header().ifPresent(header -> store.will().ifPresent(will -> publish(will, header.owner())));
        store.subscriptions().stream()
                .map(Subscription::filter)
                .filter(MqttFilter::isShared)
                .forEach(shared -> queues.leave(store, shared));
        queues.delete(store, SessionQueues.nameOf(store.id().clientId()));
        store.commit(SessionChange.removeAll(store.id().clientId()));
    }

    /** A guaranteed will is stored in the commit that removes its record, so it is published exactly once. */
    private void publish(Will will, ClientIdentity owner) {
        SessionChange removal = store.remove(SessionStore.WILL);
        try {
            VpnSpi vpn = store.broker()
                    .routing()
                    .connect(Caller.client(store.id().vpn(), owner))
                    .named(store.id().clientId());
            if (will.message().deliveryMode().isGuaranteed()) {
                publishGuaranteed(will.message(), removal, vpn);
            } else {
                store.commit(removal);
                vpn.live().publish(will.message());
            }
        } catch (BrokerException e) {
            if (isTransient(e.code())) {
                throw e;
            }
            store.commit(removal);
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The will of " + store.id() + " was refused: " + e.code().slug());
        }
    }

    /** Nobody can send a will again. One that has no room as a snapshot is therefore only delivered, and the outdated snapshot is deleted. */
    private void publishGuaranteed(Message will, SessionChange removal, VpnSpi vpn) {
        CommitOutcome outcome =
                vpn.commit(store.fenced(WorkUnit.publishing(will).change(removal)));
        if (will.retained()
                && outcome instanceof CommitOutcome.Rejected rejected
                && rejected.code() == ErrorCode.VPN_QUOTA_EXCEEDED) {
            vpn.live().deleteSnapshot(will.topic());
            publishGuaranteed(will.withoutRetention(), removal, vpn);
        } else {
            outcome.orThrow();
        }
    }

    private static boolean isTransient(ErrorCode code) {
        return switch (code) {
            case OUTCOME_UNKNOWN,
                    DELIVERY_LOST,
                    NOT_STORED,
                    BACK_PRESSURE,
                    DATABASE_UNAVAILABLE,
                    VPN_DOWN,
                    VPN_STARTING,
                    STEPPED_DOWN -> true;
            default -> false;
        };
    }
}
