package io.reprise.broker.ra.inbound.session;

import io.reprise.broker.ra.inbound.ahead.UnconfirmedLimit;
import io.reprise.broker.ra.inbound.settlement.FlowCommits;
import io.reprise.broker.ra.xa.VpnAccess;
import java.util.List;
import java.util.function.Supplier;

/**
 * What the sessions of one flow share.
 *
 * @param partners see {@link TransactionRunner#partners}
 */
public record FlowContext(
        VpnAccess vpn,
        BoundBean bean,
        FlowCommits commits,
        UnconfirmedLimit unconfirmed,
        Supplier<List<BoundBean>> partners) {}
