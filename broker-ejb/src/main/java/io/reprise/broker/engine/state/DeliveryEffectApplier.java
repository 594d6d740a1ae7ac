package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.AttemptsCounted;
import io.reprise.broker.engine.log.Effect.Delayed;
import io.reprise.broker.engine.log.Effect.EpochOpened;
import io.reprise.broker.engine.log.Effect.Horizon;
import io.reprise.broker.engine.log.Effect.Presented;
import io.reprise.broker.engine.log.Effect.Quiesced;
import java.util.Map;

/** Applies the log's attempt counts, deliveries in progress, delays and {@link StoredHorizons} [LOG.md L24]. */
final class DeliveryEffectApplier {
    private DeliveryEffectApplier() {}

    static void apply(Effect effect, Map<Long, EndpointState> endpoints, long commitNo) {
        if (effect instanceof AttemptsCounted counted) {
            EndpointState endpoint = endpoints.get(counted.endpointId());
            if (endpoint != null) {
                endpoint.setAttempts(
                        counted.generation(),
                        counted.msgId(),
                        counted.attempts(),
                        counted.delayedUntilMillis(),
                        commitNo);
            }
        } else if (effect instanceof Presented presented) {
            EndpointState endpoint = endpoints.get(presented.endpointId());
            if (endpoint != null) {
                endpoint.setPresented(presented.generation(), presented.msgId(), presented.attempt(), commitNo);
            }
        } else if (effect instanceof Delayed delayed) {
            EndpointState endpoint = endpoints.get(delayed.endpointId());
            if (endpoint != null) {
                endpoint.delay(delayed.generation(), delayed.msgId(), delayed.untilMillis(), commitNo);
            }
        } else if (effect instanceof Effect.Doubted doubted) {
            EndpointState endpoint = endpoints.get(doubted.endpointId());
            if (endpoint != null) {
                endpoint.setStrikes(doubted.generation(), doubted.msgId(), doubted.strikes(), commitNo);
            }
        } else if (effect instanceof Horizon horizon) {
            EndpointState endpoint = endpoints.get(horizon.endpointId());
            if (endpoint != null) {
                endpoint.reserveHorizon(horizon.priority(), horizon.msgId(), commitNo);
            }
        } else if (effect instanceof EpochOpened) {
            endpoints.values().forEach(endpoint -> endpoint.markHorizonsSuspect(commitNo));
        } else if (effect instanceof Quiesced) {
            endpoints.values().forEach(endpoint -> endpoint.resetHorizons(commitNo));
        }
    }
}
