package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.access.PublishRight;
import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.engine.commit.EncodedMessage;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.deliver.remote.EngineConnection;
import io.reprise.broker.engine.deliver.state.UnappliedSends;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.engine.selector.Selector;
import io.reprise.broker.engine.store.FencedException;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.live.SubscriptionLifecycle;
import io.reprise.broker.model.management.TransactionView;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.SpecialProperties;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.ArrivedMessage;
import io.reprise.broker.model.spi.BodyStoreSpi;
import io.reprise.broker.model.spi.BodyUpload;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.DueSends;
import io.reprise.broker.model.spi.consumer.NetworkReceivers;
import io.reprise.broker.model.spi.memory.MessageMemory;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/** A caller's connection to a VPN: checks its work units (transactions) and queues them for the commit thread. Thread-safe. */
public final class EngineVpn implements VpnSpi {
    /** Messages of this size need no upload, even if each of their characters takes three bytes. */
    private static final int MAX_SMALL_UNIT_BYTES = MessageEncoding.UPLOAD_THRESHOLD_BYTES / 4;

    /** Covers the encoded headers that a message's size leaves out. */
    private static final int MESSAGE_HEADER_BYTES = 256;

    private final CallScope scope;
    private final ClientCounters client;

    public EngineVpn(CallScope scope, ClientCounters client) {
        this.scope = scope;
        this.client = client;
    }

    @Override
    public VpnSpi named(String clientName) {
        return new EngineVpn(scope, scope.statistics(clientName));
    }

    @Override
    public String name() {
        return scope.caller().vpnName();
    }

    @Override
    public CommitOutcome commit(WorkUnit unit) {
        return submit(unit).await();
    }

    @Override
    public PendingOutcome submit(WorkUnit unit) {

        return encodeAndSubmit(unit, (publishing, encoded) -> publishing.submit(encoded, unit));
    }

    @Override
    public @Nullable PendingOutcome trySubmit(WorkUnit unit) {
        VpnEpoch epoch = scope.vpn().epochOrNull();
        return epoch != null
                        && !unit.isEmpty()
                        && isSmall(unit)
                        && epoch.core().intake().hasAmpleRoom()
                ? encodeAndSubmit(unit, (publishing, encoded) -> publishing.submitAtOnce(encoded, unit))
                : null;
    }

    @Override
    public Runnable expect(WorkUnit unit) {
        VpnEpoch epoch = unit.isAnsweredAtAdmission() ? scope.vpn().epochOrNull() : null;
        return epoch == null ? () -> {} : epoch.state(Publishing.class).expect(unit);
    }

    private static boolean isSmall(WorkUnit unit) {
        long bytes = 0;
        for (Message message : unit.publishes()) {
            bytes += MessageMemory.bytes(message) + MESSAGE_HEADER_BYTES;
            if (message.largeBody() != null || bytes > MAX_SMALL_UNIT_BYTES) {
                return false;
            }
        }
        return true;
    }

    @Override
    public PendingOutcome fail(Delivery delivery) {
        return settle(delivery, EngineDelivery::fail);
    }

    @Override
    public PendingOutcome reject(Delivery delivery) {
        return settle(delivery, EngineDelivery::reject);
    }

    private PendingOutcome settle(Delivery delivery, Function<EngineDelivery, PendingOutcome> settlement) {
        try {
            return scope.core().dispatch().tokens().settle(delivery, settlement);
        } catch (BrokerException e) {
            return PendingOutcome.refused(e);
        }
    }

    @Override
    public CommitOutcome prepare(Xid xid, WorkUnit unit) {
        return submitPrepare(xid, unit).await();
    }

    @Override
    public PendingOutcome submitPrepare(Xid xid, WorkUnit unit) {
        if (!unit.sessionChanges().isEmpty()) {
            return PendingOutcome.of(
                    new Rejected(ErrorCode.NOT_SUPPORTED, "A unit that changes a client session cannot be prepared"));
        }

        BranchId branch = BranchId.of(xid);
        return encodeAndSubmit(unit, true, (publishing, encoded) -> publishing.prepare(branch, encoded));
    }

    @Override
    public SlotLease leaseSlot(WorkUnit unit) {
        if (!unit.sessionChanges().isEmpty()) {
            throw new BrokerException(
                    ErrorCode.NOT_SUPPORTED, "A unit that changes a client session cannot use a slot");
        }
        AtomicReference<@Nullable SlotAdmission> started = new AtomicReference<>();
        PendingOutcome outcome =
                encodeAndSubmit(unit, true, (publishing, encoded) -> admitToSlot(publishing, encoded, started::set));
        SlotAdmission admission = started.get();
        if (admission == null) {
            outcome.await().orThrow();
        }
        return Objects.requireNonNull(admission).awaitLease();
    }

    /** Returns the unit's final outcome. If there is no slot, that is a rejection and the listener is not called. */
    private static PendingOutcome admitToSlot(
            Publishing publishing, EncodedUnit work, Consumer<SlotAdmission> listener) {
        Rejected refusal;
        try {
            SlotAdmission admission = publishing.admitToSlot(work);
            listener.accept(admission);
            return admission.finalOutcome();
        } catch (BrokerException e) {
            refusal = new Rejected(e.code(), String.valueOf(e.getMessage()));
        } catch (StoreUnavailableException | FencedException e) {
            refusal = new Rejected(ErrorCode.DATABASE_UNAVAILABLE, "not stored: " + e.getMessage());
        }
        work.settled(refusal);
        return PendingOutcome.of(refusal);
    }

    @Override
    public PendingOutcome completeSlot(SlotLease.Id lease, boolean awaited) {
        try {
            return scope.epoch().state(Publishing.class).slots().complete(lease, awaited);
        } catch (BrokerException e) {
            return PendingOutcome.refused(e);
        }
    }

    /** Submits an encoded work unit: to commit it, to prepare it, to import it or to lease a slot for it. */
    interface Submitter {
        PendingOutcome submit(Publishing publishing, EncodedUnit unit);
    }

    PendingOutcome encodeAndSubmit(WorkUnit unit, Submitter submitter) {
        return encodeAndSubmit(unit, false, submitter);
    }

    /** @param coordinated whether the unit commits together with another resource */
    private PendingOutcome encodeAndSubmit(WorkUnit given, boolean coordinated, Submitter submitter) {
        WorkUnit unit = given;
        List<UploadRef> largeBodies;
        VpnEpoch epoch;
        PublishRight right;
        MessageEncoding encoding;
        try {
            epoch = scope.epoch();
            unit = new RepeatedSends(epoch.core()).removeFrom(unit);
            unit = TemporaryTopics.withoutDeleted(scope, unit);
            right = authorize(unit, epoch.core().directory());
            unit.publishes().forEach(KeyProperties::check);
            unit = unit.mapPublishes(SpecialProperties::apply);
            unit = BodyUpload.complete(this, unit);
            encoding = MessageEncoding.of(unit.publishes(), epoch.core().store());
            largeBodies = submitLargeBodies(unit, encoding, epoch.core());
        } catch (BrokerException e) {
            return rejectUnit(unit, e.code(), String.valueOf(e.getMessage()));
        } catch (StoreUnavailableException e) {
            return rejectUnit(unit, ErrorCode.DATABASE_UNAVAILABLE, "not stored: " + e.getMessage());
        }
        List<Consumption> consumed =
                epoch.state(Publishing.class).consumedWork().of(given, coordinated);
        PendingOutcome outcome = beginAndSubmit(unit, encoding.messages(), consumed, right, epoch, submitter);
        deleteIfRejected(outcome, encoding.upload(), epoch);
        if (!largeBodies.isEmpty()) {
            outcome.whenDecided(epoch.background(), result -> {
                if (!(result instanceof CommitOutcome.Unknown)) {
                    epoch.core().uploads().open().decided(largeBodies);
                }
            });
        }
        return outcome;
    }

    private static List<UploadRef> submitLargeBodies(WorkUnit unit, MessageEncoding encoding, VpnCore core) {
        try {
            return EngineBodies.submit(unit.publishes(), core);
        } catch (BrokerException e) {
            core.uploads().discard(Stream.ofNullable(encoding.upload()).toList());
            throw e;
        }
    }

    private PublishRight authorize(WorkUnit unit, EndpointDirectory directory) {

        if (unit.publishes().isEmpty() || scope.caller().client() == null) {
            return PublishRight.UNRESTRICTED;
        }
        PublishRight right = scope.access().publishRight(directory);
        unit.publishes().forEach(message -> scope.access().requireSend(directory, message.topic()));
        return right;
    }

    private PendingOutcome rejectUnit(WorkUnit unit, ErrorCode code, String text) {
        unit.discardUploads();
        int messages = unit.publishes().size();
        if (messages > 0) {
            scope.vpn().counters().rejected(code, messages);
            client.rejected(code, messages);
        }
        return PendingOutcome.of(new Rejected(code, text));
    }

    /** Deletes the separately stored bodies (upload) of a rejected work unit. A background task deletes any that others leave unused. */
    private void deleteIfRejected(PendingOutcome outcome, @Nullable UploadRef upload, VpnEpoch epoch) {
        if (upload != null) {
            outcome.whenDecided(epoch.background(), result -> {
                if (result instanceof Rejected) {
                    epoch.core().store().deleteUploads(List.of(upload));
                } else if (!(result instanceof CommitOutcome.Unknown)) {
                    epoch.core().uploads().decided(upload);
                }
            });
        }
    }

    /** Rejects the work unit if another consumer may have received one of its messages. Skips acks without effect. */
    private PendingOutcome beginAndSubmit(
            WorkUnit unit,
            List<EncodedMessage> messages,
            List<Consumption> consumed,
            PublishRight right,
            VpnEpoch epoch,
            Submitter submitter) {

        List<EngineDelivery> settling;
        try {
            settling = epoch.core().dispatch().tokens().beginAcknowledging(unit.acknowledgements());
        } catch (BrokerException e) {
            return rejectUnit(unit, e.code(), String.valueOf(e.getMessage()));
        }
        PublishRecorder recorder =
                new PublishRecorder(epoch.core().counters(), epoch.core().listener(), client, messages.size());
        return submitter.submit(
                epoch.state(Publishing.class),
                new EncodedUnit(messages, settling, consumed, right, recorder, unit.isTransacted()));
    }

    @Override
    public CommitOutcome commitPrepared(Xid xid) {
        return submitCommitPrepared(xid).await();
    }

    @Override
    public PendingOutcome submitCommitPrepared(Xid xid) {
        return submitCompletion(BranchId.of(xid), true, null, stored -> client.stored(stored.messages(), 0));
    }

    @Override
    public CommitOutcome rollbackPrepared(Xid xid) {
        return complete(BranchId.of(xid), false, null);
    }

    CommitOutcome complete(BranchId branch, boolean commit, @Nullable TransactionView heuristic) {
        return submitCompletion(branch, commit, heuristic, stored -> {}).await();
    }

    private PendingOutcome submitCompletion(
            BranchId branch,
            boolean commit,
            @Nullable TransactionView heuristic,
            Consumer<CommitOutcome.Stored> onStored) {
        return rejectingFailures(epoch -> {
            PreparedBodies bodies = commit ? epoch.state(Publishing.class).bodies(branch) : PreparedBodies.NONE;
            PendingOutcome outcome = epoch.state(Publishing.class)
                    .complete(new BranchCompletion(branch, commit, bodies.bodies(), heuristic), onStored);
            deleteIfRejected(outcome, bodies.upload(), epoch);
            return outcome;
        });
    }

    @Override
    public CommitOutcome forgetHeuristic(Xid xid) {
        return rejectingFailures(epoch -> epoch.state(Publishing.class).forget(BranchId.of(xid)))
                .await();
    }

    private PendingOutcome rejectingFailures(Function<VpnEpoch, PendingOutcome> work) {
        try {
            return work.apply(scope.epoch());
        } catch (BrokerException e) {
            return PendingOutcome.refused(e);
        } catch (StoreUnavailableException e) {
            return PendingOutcome.of(new Rejected(ErrorCode.DATABASE_UNAVAILABLE, String.valueOf(e.getMessage())));
        }
    }

    @Override
    public void requireAvailable() {
        scope.core().requireDatabase();
    }

    @Override
    public List<Xid> preparedBranches() {
        return RecoveryScan.list(scope.core());
    }

    @Override
    public Predicate<ArrivedMessage> selector(String selector) {
        if (selector.isBlank()) {
            return message -> true;
        }
        Selector compiled = Selector.compile(selector);
        return compiled::matchesLive;
    }

    @Override
    public Message requirePublish(Message message) {
        TemporaryTopics.requireExists(scope, message.topic());
        return attribute(message);
    }

    @Override
    public Message requireSend(Message message, long replayedMsgId) {
        Message attributed = attribute(message);
        TopicName topic = message.topic();
        try {
            TemporaryTopics.requireExists(scope, topic);
            if (topic.isQueueTopic() && scope.directory().resolve(EndpointKind.QUEUE, topic.queueName()) == null) {
                throw PublishPlanner.noSuchQueue(topic.queueName());
            }
        } catch (BrokerException missing) {
            if (!new RepeatedSends(scope.core()).isRepeated(topic, replayedMsgId)) {
                throw missing;
            }
        }
        return attributed;
    }

    /** Checks the client's right to send the message, and marks it as that client's. */
    private Message attribute(Message message) {
        if (scope.caller().client() == null) {
            return message;
        }
        scope.access().requireSend(scope.directory(), message.topic());
        return message.of(scope.username());
    }

    @Override
    public void requirePermission(EndpointKind kind, String endpointName, Permission permission) {
        scope.require(kind, endpointName, permission);
    }

    @Override
    public LiveSubjects live() {
        return new CallerLiveSubjects(scope, client);
    }

    @Override
    public void awaitSends(
            @Nullable SubscriptionLifecycle subscription, TopicFilter topic, String selector, DueSends due) {
        VpnEpoch epoch = scope.vpn().epochOrNull();
        if (epoch == null) {
            return;
        }
        UnappliedSends sends = epoch.core().sends();
        if (sends.concernReceives()) {
            Predicate<ArrivedMessage> selects = selector(selector);
            long nowMillis = epoch.core().clock().millis();
            sends.dueFor(
                            due,
                            send -> send.isOn(topic::matches)
                                    && selects.test(new ArrivedMessage(send.message(), nowMillis)))
                    .forEach(UnappliedSends.Send::await);
        }
        epoch.live().catchUp();
    }

    @Override
    public BodyStoreSpi bodies() {
        VpnEpoch epoch = scope.epoch();
        return new EngineBodies(scope, epoch.core(), epoch.realTime());
    }

    @Override
    public NetworkReceivers openRemoteConnection(Executor executor) {
        return new NetworkReceivers(this, new EngineConnection(), executor);
    }
}
