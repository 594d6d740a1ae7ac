package io.reprise.broker.model.vpn;

import io.reprise.broker.model.compat.MessageVpnAdapter;
import io.reprise.broker.model.consumer.RemoteConnection;
import io.reprise.broker.model.consumer.Settler;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.management.EndpointAdministration;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.Publisher;
import io.reprise.broker.model.publish.WorkUnit;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import javax.transaction.xa.Xid;

/**
 * The interface of a VPN (a virtual broker) for producers and consumers. Thread-safe. Each VPN is a separate XA
 * resource manager, so a branch belongs to one VPN [LOG.md L26].
 *
 * <p>An interrupt never aborts a wait for durability; the interrupt status is restored afterwards [LOG.md L29].
 */
public interface MessageVpn extends Settler {
    String name();

    /**
     * Returns a view of this VPN whose publishes are counted under a client name in the statistics. Binds and
     * subscriptions are counted under the names in their own requests.
     *
     * @param clientName the display name, such as a connection's client identifier or its user; clients with the same
     *     name are counted together
     */
    default MessageVpn named(String clientName) {
        return this;
    }

    /**
     * Stores the work unit atomically in the VPN's next commit: either all its messages are stored and all its
     * deliveries acknowledged, or none are. Blocks until the outcome is known. If a delivery has been requeued, or was
     * made before the VPN was last taken over or reopened, the unit is rejected with {@code DELIVERY_LOST}. If a
     * replay, purge or deletion removed its message, the acknowledgement succeeds without effect.
     *
     * @return stored; rejected, in which case nothing has changed and the deliveries are still in flight; or unknown
     *     after {@code publishTimeout} or a lost database connection. These cases never throw
     */
    CommitOutcome commit(WorkUnit unit);

    /** Like {@link #commit}, but does not wait. The units that one thread submits are committed in order. */
    @Override
    PendingOutcome submit(WorkUnit unit);

    /** Opens a publisher whose calls never block. The executor does the waiting, on at most one thread at a time. */
    default Publisher openPublisher(Executor executor) {
        return MessageVpnAdapter.publisherOver(this, executor);
    }

    /**
     * Records a failed attempt like {@link io.reprise.broker.model.delivery.DeliverySession#release}, and reports when
     * it is stored. Does not block; any thread may call it.
     *
     * @param delivery a delivery to application code from one of this VPN's endpoints
     * @return {@code Stored} once the count is on disk, with one message if this was the last attempt and the message
     *     was dead-lettered. {@code Rejected} if the count could not be stored; the message is redelivered anyway.
     *     {@code Stored} immediately if the delivery is no longer valid, never reached the application, or is
     *     acknowledged by a unit whose outcome is pending
     */
    @Override
    PendingOutcome fail(Delivery delivery);

    /**
     * Dead-letters a delivery's message now, because no further attempt would succeed. If it cannot be dead-lettered,
     * this counts as a failed attempt. Otherwise behaves like {@link #fail}.
     */
    @Override
    PendingOutcome reject(Delivery delivery);

    /**
     * Prepares the unit as an XA branch. It checks quotas and reserves space durably, so that the commit of a prepared
     * branch always succeeds [LOG.md L26].
     *
     * @return stored if the branch is prepared; rejected if it definitely failed and left no trace; or unknown
     */
    CommitOutcome prepare(Xid xid, WorkUnit unit);

    /**
     * Commits a prepared branch.
     *
     * @return stored; rejected with {@code XA_UNKNOWN_BRANCH} if the branch does not exist or was already completed; or
     *     unknown
     */
    CommitOutcome commitPrepared(Xid xid);

    /**
     * Rolls back a prepared branch. Its messages are discarded, and its deliveries are requeued and counted as
     * attempts. The outcomes are those of {@link #commitPrepared}.
     */
    CommitOutcome rollbackPrepared(Xid xid);

    /**
     * Discards a heuristic outcome. Until then, commit and rollback are rejected with {@code XA_HEURISTIC_COMMIT} or
     * {@code XA_HEURISTIC_ROLLBACK}.
     *
     * @return stored; rejected with {@code XA_UNKNOWN_BRANCH} if the branch has no such outcome; unknown
     */
    default CommitOutcome forgetHeuristic(Xid xid) {
        return new CommitOutcome.Rejected(ErrorCode.XA_UNKNOWN_BRANCH, "Branch " + xid + " has no heuristic outcome");
    }

    /**
     * Returns the branches that are in doubt or have a heuristic outcome, including those from before a restart. Throws at once
     * during an outage.
     */
    List<Xid> preparedBranches();

    /**
     * Binds a consumer to an endpoint.
     *
     * @throws io.reprise.broker.model.error.BrokerException if the endpoint is missing, egress is disabled, the bind
     *     limit is reached, a permission is missing, or the request is not supported; nothing has changed
     * @deprecated use {@link Redelivery#bind}
     */
    @Deprecated
    Flow bind(BindRequest request);

    /** Opens the consumer side of a network connection. The executor runs its handlers, and may be blocked by database reads. */
    default RemoteConnection openRemoteConnection(Executor executor) {
        throw new UnsupportedOperationException("This VPN has no remote consumers");
    }

    /**
     * Creates an endpoint that lives as long as its owner, or joins a shared one. Blocks on the database.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code INVALID_SELECTOR}, {@code INVALID_PARAMETER} (name),
     *     {@code NOT_ALLOWED} if the shared endpoint has another topic or selector, or if the VPN is not served;
     *     nothing has changed
     * @deprecated use {@link Routing#createTemporary}
     */
    @Deprecated
    TemporaryEndpoint createTemporary(TemporaryRequest request);

    /**
     * Opens a cursor at an endpoint's first message. An empty selector matches all messages.
     *
     * @throws io.reprise.broker.model.error.BrokerException if the endpoint is missing or the selector is invalid
     * @deprecated use {@link Redelivery#browse}
     */
    @Deprecated
    Browse browse(EndpointKind kind, String endpointName, String selector);

    /**
     * Checks that this client may publish a message. {@link #commit} and similar methods check this themselves, so call
     * it only for a message that will be committed in another client's unit.
     *
     * @return the message attributed to this client, which the other unit must publish
     * @throws io.reprise.broker.model.error.BrokerException {@code ACCESS_DENIED}
     */
    Message requirePublish(Message message);

    /**
     * Checks that this client has a permission on an endpoint. The endpoint's owner, and clients that override
     * permissions, have all of them.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND}, {@code ACCESS_DENIED}
     */
    void requirePermission(EndpointKind kind, String endpointName, Permission required);

    /**
     * Compiles a message selector [JMS 3.1 §3.8], for consumers that do not receive through a flow.
     *
     * @param selector empty for all messages
     * @return a thread-safe predicate
     * @throws io.reprise.broker.model.error.BrokerException {@code INVALID_SELECTOR}
     */
    Predicate<Message> selector(String selector);

    /**
     * Returns the operations on the durable endpoints, restricted by this client's permissions.
     *
     * @deprecated use {@link Routing#endpoints}
     */
    @Deprecated
    EndpointAdministration endpoints();

    /** Returns the operations on direct messages, subscriptions without a queue, and retained and recent messages. */
    LiveSubjects live();
}
