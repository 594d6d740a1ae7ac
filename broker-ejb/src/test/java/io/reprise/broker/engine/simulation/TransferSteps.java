package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.engine.store.InMemoryVpnStore.Call;
import io.reprise.broker.engine.store.InMemoryVpnStore.Fault;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.FlowView;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitTicket;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.BodyUpload;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.transfer.EndpointBacklog;
import io.reprise.broker.model.spi.transfer.EndpointKey;
import io.reprise.broker.model.spi.transfer.ImportedMessage;
import io.reprise.broker.model.spi.transfer.Transfers;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** What a drain does in an audited trace (docs/design/DRAIN.md). */
final class TransferSteps {
    private TransferSteps() {}

    static Step draw(RandomChoices choices) {
        return switch (choices.below(4)) {
            case 0 -> new Hold(choices.endpoint());
            case 1 -> new Release(choices.endpoint());
            default ->
                new Import(
                        choices.anyEndpoint(),
                        choices.sends(choices.pick(1, 3)),
                        choices.percent(20) ? choices.pick(Crash.values()) : Crash.NONE,
                        choices.nextNumber());
        };
    }

    static Transfers transfers(World world) {
        return world.deployment.broker(1).routing().transfers(Broker.DEFAULT_VPN);
    }

    static EndpointKey key(AuditedEndpoint endpoint) {
        return new EndpointKey(endpoint.config.kind(), endpoint.config.name());
    }

    /** A move back copies the messages that it has listed, so no client may be left who could take one. */
    record ListWhileDisabled() implements Step {
        @Override
        public void apply(World world) {
            List<String> restricted = world.clients.values().stream()
                    .map(client -> client.binding.request)
                    .filter(ConsumerSteps.Bind::restricted)
                    .map(request -> request.toRequest(EndpointKind.QUEUE, "").clientName())
                    .toList();
            List<FlowView> clients = transfers(world).backlogs().stream()
                    .map(EndpointBacklog::key)
                    .flatMap(key -> world.monitor().flows(key.kind(), key.name()).stream())
                    .filter(flow -> restricted.contains(flow.clientName()))
                    .toList();
            Violation.check(
                    clients.isEmpty() || world.monitor().vpn().settings().enabled(),
                    "client of a disabled VPN",
                    "%s",
                    clients);
        }
    }

    /** No background task may take a message while a move back copies it. */
    record ReserveWhileDisabled() implements Step {
        @Override
        public void apply(World world) {
            if (!world.monitor().vpn().settings().enabled()) {
                world.audit.endpoints().stream()
                        .filter(endpoint -> !ids(world, endpoint).isEmpty())
                        .findFirst()
                        .ifPresent(endpoint -> reserve(world, endpoint));
            }
        }

        private static void reserve(World world, AuditedEndpoint endpoint) {
            List<Long> ids = ids(world, endpoint);
            List<Long> reserved = ids.subList(0, transfers(world).reserve(key(endpoint), ids));

            new TimeSteps.Advance(0, true).apply(world);

            List<Long> left = ids(world, endpoint);
            transfers(world).cancelReservation();
            Violation.check(
                    left.containsAll(reserved), "copied message taken", "%s has %s of %s", endpoint, left, reserved);
        }

        private static List<Long> ids(World world, AuditedEndpoint endpoint) {
            return endpoint.on(world.monitor()).after(0, Transfers.MAX_BATCH).stream()
                    .map(MessageView::msgId)
                    .toList();
        }
    }

    record Hold(String name) implements Step {
        @Override
        public void apply(World world) {
            world.audit.endpoint(name).ifPresent(endpoint -> transfers(world).hold(key(endpoint)));
        }
    }

    /** The held messages must arrive in their order, and the hold must end unless a transaction or an erasure keeps it. */
    record Release(String name) implements Step {
        @Override
        public void apply(World world) {
            world.audit
                    .endpoint(name)
                    .ifPresent(endpoint -> world.audit
                            .stagingQueue(endpoint.config)
                            .ifPresent(holding -> release(world, endpoint, holding)));
        }

        private void release(World world, AuditedEndpoint endpoint, AuditedEndpoint holding) {
            List<AuditedMessage> held = holding.visible();
            List<AuditedSend> owed = held.stream()
                    .map(message -> message.sent)
                    .filter(sent -> !sent.erased)
                    .toList();
            held.forEach(message -> message.requested.add(RemovalCause.MESSAGE_ACTION));
            holding.releasing = true;
            holding.deletableMessages = 0;
            int arrivals = endpoint.arrivals().size();

            transfers(world).release(key(endpoint));

            world.audit.catchUp();
            List<AuditedSend> arrived = endpoint.arrivals().stream()
                    .skip(arrivals)
                    .filter(message -> !message.isCopy() && owed.contains(message.sent))
                    .map(message -> message.sent)
                    .toList();
            Violation.check(
                    arrived.equals(owed), "order of held messages", "%s got %s for %s", endpoint, arrived, owed);
            Violation.check(
                    world.audit.stagingQueue(endpoint.config).isEmpty()
                            || !world.audit.branches.isEmpty()
                            || owed.size() < held.size(),
                    "hold outlasts its release",
                    "%s",
                    endpoint);
        }
    }

    enum Crash {
        NONE,
        BEFORE_WRITE,
        AFTER_WRITE
    }

    /**
     * Adds messages as the drain does: after a crash it resolves its ticket, and repeats a batch that was not stored. Each message must
     * arrive once, in order and on no other endpoint. One that was sent to another queue arrives as its dead letter.
     */
    record Import(String name, List<Send> sends, Crash crash, int channel) implements Step {
        @Override
        public void apply(World world) {
            world.audit
                    .endpoint(name)
                    .filter(endpoint -> !batch(world, endpoint).isEmpty())
                    .ifPresent(endpoint -> {
                        CommitTicket ticket = new CommitTicket(channel, 0).next(world.ledger.nowMillis());
                        if (crash == Crash.NONE || !addDuringCrash(world, endpoint, ticket)) {
                            long commitNo = world.lastCommitNo();
                            if (add(world, endpoint, ticket.next(world.ledger.nowMillis()))) {
                                confirm(world, endpoint, commitNo);
                            }
                        }
                    });
        }

        /**
         * A drain addresses a message only to a queue that exists. The broker omits a superseded value, and the commit would not show which
         * of several that was.
         */
        private List<Send> batch(World world, AuditedEndpoint endpoint) {
            return sends.stream()
                    .filter(send -> queueOf(send)
                            .map(queue -> world.ledger.endpoint(queue).isPresent())
                            .orElse(true))
                    .limit(endpoint.config.settings().lastValueKey().isEmpty() ? sends.size() : 1)
                    .toList();
        }

        private static Optional<String> queueOf(Send send) {
            return Optional.of(TopicName.of(send.topic()))
                    .filter(TopicName::isQueueTopic)
                    .map(TopicName::queueName);
        }

        private boolean add(World world, AuditedEndpoint endpoint, CommitTicket ticket) {
            return Refusals.OF_ACTIONS.and(ErrorCode.VPN_QUOTA_EXCEEDED).attempt(() -> submit(world, endpoint, ticket));
        }

        private void submit(World world, AuditedEndpoint endpoint, CommitTicket ticket) {
            long nowMillis = world.ledger.nowMillis();
            VpnSpi vpn = world.deployment.broker(1).vpn(Broker.DEFAULT_VPN);
            List<ImportedMessage> messages = batch(world, endpoint).stream()
                    .map(send -> new ImportedMessage(
                            BodyUpload.complete(vpn, WorkUnit.publishing(send.build(nowMillis)))
                                    .publishes()
                                    .get(0),
                            send.ttlMillis() == 0 ? 0 : nowMillis + send.ttlMillis(),
                            queueOf(send)
                                    .filter(queue -> !queue.equals(name))
                                    .map(queue -> new EndpointKey(EndpointKind.QUEUE, queue)),
                            false))
                    .toList();
            transfers(world).add(key(endpoint), messages, ticket);
        }

        /** Returns whether the batch was stored. */
        private boolean addDuringCrash(World world, AuditedEndpoint endpoint, CommitTicket ticket) {
            AtomicBoolean written = new AtomicBoolean();
            new AuditedClientSteps.Fault(Deployment.Fault.CRASH, world.deployment.ownerNode()).after(world, () -> {
                InMemoryVpnStore store = world.deployment.store();
                long commitNo = world.lastCommitNo();
                store.failNext(Call.APPEND, crash == Crash.AFTER_WRITE ? Fault.DONE_UNKNOWN : Fault.NOT_DONE);
                Violation.check(!isReportedAsStored(world, endpoint, ticket), "unknown outcome", "%s", this);
                written.set(crash == Crash.AFTER_WRITE && !store.willFail(Call.APPEND));
                if (written.get()) {
                    confirm(world, endpoint, commitNo);
                }
            });
            CommitOutcome outcome = world.connect(1, false).vpn().commit(WorkUnit.resolving(ticket));
            Violation.check(
                    written.get() ? outcome instanceof CommitOutcome.Stored : outcome instanceof CommitOutcome.Rejected,
                    "resolved outcome",
                    "%s is reported as %s",
                    this,
                    outcome);
            Violation.check(
                    written.get() || !isReportedAsStored(world, endpoint, ticket),
                    "cancelled import stored",
                    "%s",
                    this);
            return written.get();
        }

        private boolean isReportedAsStored(World world, AuditedEndpoint endpoint, CommitTicket ticket) {
            try {
                submit(world, endpoint, ticket);
                return true;
            } catch (BrokerException refusedOrUnknown) {
                return false;
            }
        }

        private void confirm(World world, AuditedEndpoint endpoint, long commitNo) {
            List<MessageSlot> originals = world.storedAfter(commitNo)
                    .filter(slot -> slot.alias() == null)
                    .toList();
            List<Send> batch = batch(world, endpoint);
            if (originals.isEmpty() && isSuperseded(endpoint, batch.get(0))) {
                return;
            }
            Violation.check(originals.size() == batch.size(), "imported once", "%s stored %s", this, originals);
            List<AuditedSend> imported = batch.stream()
                    .map(send -> AuditedSend.imported(world, send, endpoint))
                    .toList();
            for (int i = 0; i < batch.size(); i++) {
                world.audit.confirm(originals.get(i).msgId(), imported.get(i));
            }
            List<Long> arrived = world.storedAfter(commitNo)
                    .filter(slot -> slot.isPlacedOn(endpoint.config.id())
                            && slot.rootMsgId() >= originals.get(0).msgId())
                    .map(MessageSlot::rootMsgId)
                    .toList();
            Violation.check(
                    arrived.equals(originals.stream().map(MessageSlot::msgId).toList()),
                    "imported once",
                    "%s added the ids %s",
                    this,
                    arrived);
        }

        private static boolean isSuperseded(AuditedEndpoint endpoint, Send send) {
            return endpoint.messages.stream()
                    .anyMatch(waiting -> !waiting.lastValueKey.isEmpty() && waiting.sent.send.key() == send.key());
        }
    }
}
