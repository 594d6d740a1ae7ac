package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.failure.RejectedDeadLetters;
import io.reprise.broker.engine.deliver.read.TimedSearch;
import io.reprise.broker.engine.deliver.statistics.MessageStatus;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.DeadLetterGroup;
import io.reprise.broker.model.management.MessageMatches;
import io.reprise.broker.model.management.MessageState;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.search.MessageSearch;
import io.reprise.broker.model.search.SearchProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Lists the messages of an endpoint that the caller may read. Only {@link #content} and {@link #search} read bodies. Not thread-safe. */
record MessageListing(
        VpnCore core,
        long originBits,
        EndpointConfig endpoint,
        EndpointDispatch dispatch,
        Predicate<String> readableTopics) {

    long count() {
        return core.callOnCommitter(state -> Optional.ofNullable(state.endpoint(endpoint.id()))
                .map(EndpointState::messages)
                .orElse(0L));
    }

    /**
     * Returns up to {@code limit} messages with ids greater than {@code msgId}, in id order. Messages that are removed
     * during the call are replaced by later ones.
     */
    List<MessageView> after(long msgId, int limit) {
        return page(ids(false), msgId, limit);
    }

    TimedSearch.Batches<Long> ids(boolean newestFirst) {
        return (fromMsgId, limit) -> core.callOnCommitter(state -> newestFirst
                ? MessagePages.before(state, endpoint.id(), fromMsgId, limit)
                : MessagePages.after(state, endpoint.id(), fromMsgId, limit));
    }

    private List<MessageView> page(TimedSearch.Batches<Long> source, long msgId, int limit) {
        List<MessageView> views = new ArrayList<>();
        long from = msgId;
        while (views.size() < limit) {
            int remaining = limit - views.size();
            List<Long> ids = source.read(from, remaining);
            ids.forEach(id -> Optional.ofNullable(core.reader().slot(id))
                    .map(this::view)
                    .or(() -> damagedView(id))
                    .filter(view -> view.topic().isEmpty() || readableTopics.test(view.topic()))
                    .ifPresent(views::add));
            if (ids.size() < remaining) {
                return views;
            }
            from = ids.get(ids.size() - 1);
        }
        return views;
    }

    /** Describes a dead letter with the failure that made it one. Empty if it is no longer stored, or the caller may not read it. */
    Optional<MessageView> sample(long msgId) {
        return Optional.ofNullable(core.reader().slot(msgId))
                .filter(slot -> readableTopics.test(slot.topic()))
                .map(slot -> view(slot, failureAtDeath(slot)));
    }

    /** This stored failure gives a dead letter its line and text, so they do not change if it fails again on its queue. */
    static Optional<DeliveryFailure> failureAtDeath(MessageSlot slot) {
        return Optional.ofNullable(slot.alias()).map(Alias::failure);
    }

    MessageMatches search(TimedSearch.Batches<Long> source, MessageSearch request) {
        TimedSearch search = new TimedSearch(request, core.reader(), core.clock());
        List<MessageView> found = new ArrayList<>();
        SearchProgress progress = search.run(
                (fromMsgId, limit) -> page(source, fromMsgId, limit),
                MessageView::msgId,
                view -> search.matches(
                        view.msgId(), view.deliveryCount(), view.deadLetter().orElse(null)),
                found);
        return new MessageMatches(found, progress);
    }

    private boolean isPresent(long msgId) {
        return core.callOnCommitter(state -> MessagePages.after(state, endpoint.id(), msgId - 1, 1))
                .contains(msgId);
    }

    Optional<Message> content(long msgId) {
        return Optional.ofNullable(isPresent(msgId) ? core.reader().read(msgId) : null)
                .filter(stored -> readableTopics.test(stored.slot().topic()))
                .map(core.reader()::decode);
    }

    /** Describes a message whose stored metadata cannot be read. Empty if the message has just left the endpoint. */
    private Optional<MessageView> damagedView(long msgId) {
        if (!isPresent(msgId)) {
            return Optional.empty();
        }
        return Optional.of(new MessageView(
                msgId,
                new ReplicationGroupMsgId(originBits, msgId),
                "",
                0,
                0,
                0,
                0,
                dispatch.status(msgId).attempts(),
                MessageState.HELD,
                0,
                "damaged",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                "",
                Optional.empty()));
    }

    private MessageView view(MessageSlot slot) {
        return view(
                slot,
                Optional.ofNullable(dispatch.failures()
                        .of(slot, dispatch.status(slot.msgId()).attempts())));
    }

    private MessageView view(MessageSlot slot, Optional<DeliveryFailure> failure) {
        MessageStatus status = dispatch.status(slot.msgId());
        Optional<DeadLetter> death = Optional.ofNullable(slot.deadLetter());
        EndpointKind sourceKind = ReturnPath.kindOfSource(slot.alias(), core.directory());
        return new MessageView(
                slot.msgId(),
                new ReplicationGroupMsgId(originBits, slot.rootMsgId()),
                slot.topic(),
                slot.sizeBytes(),
                slot.priority(),
                slot.spooledTimeMillis(),
                dispatch.placement(slot).expirationMillis(),
                status.attempts(),
                status.state(),
                status.delayedUntilMillis(),
                status.state() == MessageState.HELD ? heldReason(slot, status) : "",
                death,
                failure,
                dispatch.reservations().pendingAction(slot.msgId()),
                death.map(each -> DeadLetterGroup.textIdOf(sourceKind, each, failureAtDeath(slot)))
                        .orElse(""),
                death.map(each -> sourceKind));
    }

    private String heldReason(MessageSlot slot, MessageStatus status) {
        if (!status.isDead()) {
            return "damaged";
        }
        long expirationMillis =
                endpoint.expirationMillis(dispatch.placement(slot).expirationMillis());
        boolean expired =
                expirationMillis != 0 && expirationMillis <= core.clock().millis();
        if (!expired && RejectedDeadLetters.keeps(endpoint, slot)) {
            return "a bean has rejected it or it has reached the delivery limit, and it stays until it is retried or deleted";
        }
        return "dead, and "
                + core.room()
                        .explainHeldExpired(endpoint)
                        .filter(reason -> expired)
                        .orElseGet(() -> deadMessageQueue(expired ? DeathReason.TTL : DeathReason.REDELIVERY));
    }

    private String deadMessageQueue(DeathReason reason) {
        return DeadLetters.targetName(endpoint, reason)
                .map(name -> core.directory().byName(EndpointKind.QUEUE, name.text()) == null
                        ? "its dead message queue '" + name + "' does not exist"
                        : "its dead message queue '" + name + "' does not accept messages")
                .orElse("deletion is pending");
    }
}
