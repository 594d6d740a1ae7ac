package io.reprise.broker.model.publish;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.session.SessionChange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Messages to publish, in order, and deliveries to acknowledge, which are all committed atomically. One thread at a
 * time fills a unit, and it must not be changed after it is submitted.
 */
public final class WorkUnit {
    private final List<Message> publishes = new ArrayList<>(1);
    private final List<Delivery> acknowledgements = new ArrayList<>(1);
    private final List<SessionChange> sessionChanges = new ArrayList<>(0);
    private boolean answeredAtAdmission;
    private SenderId sender = SenderId.NONE;
    private boolean unawaited;
    private boolean transacted;
    private @Nullable CommitTicket ticket;

    /**
     * Returns a unit for a single send of the calling thread. A non-persistent message may be answered with {@link CommitOutcome.Admitted}
     * before it is stored. Adding anything else to the unit disables that early answer.
     */
    public static WorkUnit sending(Message message) {
        return sending(message, SenderId.ofCallingThread());
    }

    /** Like {@link #sending(Message)}, on behalf of another sender. */
    public static WorkUnit sending(Message message, SenderId sender) {
        WorkUnit unit = publishing(message);
        unit.sender = sender;
        unit.answeredAtAdmission = message.deliveryMode() == DeliveryMode.NON_PERSISTENT;
        return unit;
    }

    /** Returns a unit with one message, which is answered only after it is stored. */
    public static WorkUnit publishing(Message message) {
        return new WorkUnit().publish(message);
    }

    /** Returns a unit with one acknowledgement. */
    public static WorkUnit acknowledging(Delivery delivery) {
        return new WorkUnit().acknowledge(delivery);
    }

    /**
     * Returns a unit that queries the outcome of an earlier unit with this ticket, and cancels that unit unless it is
     * stored. The outcome is {@code Stored} if the earlier unit was stored, and a rejection with {@code
     * XA_UNKNOWN_BRANCH} if it never will be. After any other outcome, query again.
     */
    public static WorkUnit resolving(CommitTicket ticket) {
        return new WorkUnit().ticket(ticket);
    }

    /** Stores the ticket with the unit's work. A prepare ignores it. */
    public WorkUnit ticket(CommitTicket value) {
        ticket = value;
        answeredAtAdmission = false;
        return this;
    }

    /**
     * Declares that no client waits for this unit. If it publishes nothing, the broker may then hold it for up to 2 ms,
     * so that it shares another unit's commit. Its order and its outcome do not change.
     */
    public WorkUnit unawaited() {
        unawaited = true;
        return this;
    }

    /**
     * Declares that the unit is a client's transaction, whose sends have already returned. A message for a temporary destination
     * that no longer exists is then dropped, and does not fail the unit: its deletion would have removed the message anyway.
     */
    public WorkUnit transacted() {
        transacted = true;
        return this;
    }

    public boolean isTransacted() {
        return transacted;
    }

    public boolean isUnawaited() {
        return unawaited;
    }

    public @Nullable CommitTicket ticket() {
        return ticket;
    }

    public WorkUnit publish(Message message) {
        publishes.add(message);
        answeredAtAdmission = false;
        return this;
    }

    public WorkUnit acknowledge(Delivery delivery) {
        acknowledgements.add(delivery);
        answeredAtAdmission = false;
        return this;
    }

    /** Adds a change to the stored state of an MQTT session. A unit with such a change cannot be prepared. */
    public WorkUnit change(SessionChange change) {
        sessionChanges.add(change);
        answeredAtAdmission = false;
        return this;
    }

    public List<SessionChange> sessionChanges() {
        return sessionChanges;
    }

    public List<Message> publishes() {
        return publishes;
    }

    public List<Delivery> acknowledgements() {
        return acknowledgements;
    }

    /** Returns a unit that does the same, but publishes other messages. */
    public WorkUnit withPublishes(List<Message> messages) {
        WorkUnit copy = new WorkUnit();
        copy.publishes.addAll(messages);
        copy.acknowledgements.addAll(acknowledgements);
        copy.sessionChanges.addAll(sessionChanges);
        copy.answeredAtAdmission = answeredAtAdmission;
        copy.sender = sender;
        copy.unawaited = unawaited;
        copy.transacted = transacted;
        copy.ticket = ticket;
        return copy;
    }

    /** Returns a copy with changed messages, or this unit if the function returns each message as it is. */
    public WorkUnit mapPublishes(UnaryOperator<Message> change) {
        for (Message message : publishes) {
            if (change.apply(message) != message) {
                return withPublishes(publishes.stream().map(change).toList());
            }
        }
        return this;
    }

    /** Frees the uploaded bodies of a unit that is rolled back. Does not block, and does not affect a submitted unit. */
    public void discardUploads() {
        publishes.forEach(Message::discardUpload);
    }

    /** Returns whether the unit may be answered once it has passed all checks, before it is stored. */
    public boolean isAnsweredAtAdmission() {
        return answeredAtAdmission;
    }

    /** Returns who made a {@linkplain #sending single send}. */
    public SenderId sender() {
        return sender;
    }

    public boolean isEmpty() {
        return publishes.isEmpty() && acknowledgements.isEmpty() && sessionChanges.isEmpty();
    }
}
