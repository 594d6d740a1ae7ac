package io.reprise.broker.model.spi;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.DeliverySettler;
import io.reprise.broker.model.spi.consumer.NetworkReceivers;
import io.reprise.broker.model.vpn.MessageVpn;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/** A caller's thread-safe connection to a VPN. For the methods' contracts, see {@link MessageVpn}. */
public interface VpnSpi extends DeliverySettler {
    String name();

    VpnSpi named(String clientName);

    CommitOutcome commit(WorkUnit unit);

    /** Like {@link #submit}, but never blocks. Returns null, without any effect, if submitting the unit could block. */
    @Nullable
    PendingOutcome trySubmit(WorkUnit unit);

    CommitOutcome prepare(Xid xid, WorkUnit unit);

    CommitOutcome commitPrepared(Xid xid);

    CommitOutcome rollbackPrepared(Xid xid);

    CommitOutcome forgetHeuristic(Xid xid);

    List<Xid> preparedBranches();

    /** Throws at once if the VPN is unavailable, where other calls would wait for {@code publishTimeout}. A failover does not throw. */
    void requireAvailable();

    Message requirePublish(Message message);

    void requirePermission(EndpointKind kind, String endpointName, Permission wanted);

    Predicate<Message> selector(String selector);

    NetworkReceivers openRemoteConnection(Executor executor);

    LiveSubjects live();

    /** Returns the store of large bodies, for a {@link BodyUpload}. May wait for the VPN to have an owner. */
    BodyStoreSpi bodies();
}
