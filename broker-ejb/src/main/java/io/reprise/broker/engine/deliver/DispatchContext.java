package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.read.MessageReader;
import io.reprise.broker.engine.deliver.state.UnappliedSends;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.model.spi.ArrivedMessage;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The dependencies that the dispatchers of all endpoints of a VPN share.
 *
 * @param vpn the VPN's name
 * @param originBits the half of each {@code replicationGroupMsgId} that identifies the VPN
 * @param reader reads messages from the log
 * @param sink submits the changes that must be stored
 * @param wakeUps runs the sessions' wake-up callbacks, which must not run on the VPN's commit thread [LOG.md L5]
 * @param timer offers delayed messages when they are due
 * @param replays wakes the tasks that add replayed messages
 * @param clock the time source for expiry and delays
 * @param tokens finds deliveries for settlement
 * @param hasSessionRecord tells whether any client session has a record with the given key
 * @param mayPresent false, which stops deliveries, while another broker could have taken the VPN over [LOG.md L10]
 * @param maxFailurePause the limit of {@link FailurePauses}
 * @param sends the non-persistent sends for which a receive may have to wait
 * @param endpointSelectors tells whether an endpoint's own selector admits a new message
 * @param parts creates the rules for outages, redo and remote clients
 */
public record DispatchContext(
        String vpn,
        long originBits,
        MessageReader reader,
        SettlementSink sink,
        Executor wakeUps,
        DispatchTimer timer,
        ReplayWakeup replays,
        InstantSource clock,
        DeliveryTokens tokens,
        Predicate<String> hasSessionRecord,
        BooleanSupplier mayPresent,
        Duration maxFailurePause,
        UnappliedSends sends,
        BiPredicate<EndpointConfig, ArrivedMessage> endpointSelectors,
        DispatchParts parts) {}
