package io.reprise.broker.engine.deliver;

import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * What every endpoint's dispatch of a VPN shares.
 *
 * @param vpn the VPN's name
 * @param originBits half of each {@code replicationGroupMsgId}
 * @param reader reads messages back
 * @param sink takes what must become durable
 * @param wakeUps runs sessions' wake-ups, which are foreign code and must not run on the committer [LOG.md L5]
 * @param timer has waiting messages offered again when their time comes
 * @param replays keeps replays going
 * @param clock tells expiry and delays
 * @param tokens finds deliveries for settlement
 * @param mayPresent false while another broker could have taken the VPN over [LOG.md L10]
 */
public record DispatchContext(
        String vpn,
        long originBits,
        MessageReader reader,
        SettlementSink sink,
        Executor wakeUps,
        DispatchTimer timer,
        ReplayLink replays,
        InstantSource clock,
        DeliveryTokens tokens,
        BooleanSupplier mayPresent) {}
