package io.reprise.broker.ra.inbound.session;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.consumer.RedoBatch;
import io.reprise.broker.ra.inbound.outcome.DeliveryOutcome;
import io.reprise.broker.ra.jms.ClientMessageContext;
import io.reprise.broker.ra.jms.message.InboundMessages;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.resource.spi.UnavailableException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The messages of one transaction. It starts with one delivery, and adds more as they are consumed: the session's next ones up to
 * {@code maxMessagesPerTransaction}, or in a {@link RedoBatch} the recovery's next ones, which can be for other beans. Not thread-safe.
 */
final class DeliveryBatch implements BeanEndpoint.Messages, AutoCloseable {

    private static final Logger LOG = SafeLogger.of(DeliveryBatch.class);

    private final TransactionRunner session;
    private final @Nullable RedoBatch redo;
    private final List<BoundBean> partners;
    private final List<Member> members = new ArrayList<>();
    private final Map<BoundBean, MessageEndpoint> guests = new IdentityHashMap<>(0);
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final long startMillis;
    private long bodyBytes;

    private record Member(BoundBean bean, Delivery delivery) {}

    DeliveryBatch(TransactionRunner session, Delivery first) {
        this.session = session;
        this.redo = session.settlement().resource() == null
                ? null
                : session.receiver().redoBatch(first);
        this.partners = redo == null ? List.of() : session.partners().get();
        this.startMillis = session.limit().clock().millis();
        members.add(new Member(session.bean(), first));
        session.bean().calls().begin(first);
        for (BoundBean partner : partners) {
            if (!partner.equals(session.bean())) {
                partner.calls().expectFrom(end);
            }
        }
    }

    List<Delivery> deliveries() {
        return members.stream().map(Member::delivery).toList();
    }

    /** Whether it holds several messages only because a recovery allows that. */
    boolean isRedoBatch() {
        return redo != null && members.size() > 1;
    }

    void report(DeliveryOutcome outcome) {
        members.forEach(member -> member.bean().outcomes().onOutcome(member.delivery(), outcome));
    }

    @Override
    public boolean presentFirst() {
        long token = current().token();
        return mayGrow()
                ? session.receiver().beginBatch(token)
                : session.receiver().present(token);
    }

    @Override
    public Delivery current() {
        return last().delivery();
    }

    @Override
    public BoundBean bean() {
        return last().bean();
    }

    /** Another bean joins the thread's transaction, because it gets no {@code beforeDelivery} [WILDFLY.md 1]. */
    @Override
    public MessageListener listener(MessageListener own) throws UnavailableException {
        BoundBean bean = last().bean();
        if (bean.equals(session.bean())) {
            return own;
        }
        MessageEndpoint guest = guests.get(bean);
        if (guest == null) {
            guest = bean.factory().createEndpoint(null);
            guests.put(bean, guest);
        }
        return (MessageListener) guest;
    }

    @Override
    public boolean hasRoom() {
        return (redo != null || members.size() < session.limit().maxMessages())
                && !session.limit().isSpent(bodyBytes, startMillis);
    }

    @Override
    public @Nullable Message next() {
        Member next;
        try {
            next = redo == null ? nextOfSession() : nextOf(redo);
        } catch (BrokerException e) {
            LOG.log(Level.DEBUG, "A batch ends early because the next message cannot be read", e);
            return null;
        }
        if (next == null) {
            return null;
        }
        last().bean().calls().end();
        members.add(next);
        session.settlement().add(next.delivery());
        next.bean().calls().begin(next.delivery());
        if (!guests.isEmpty() || !next.bean().equals(session.bean())) {
            // The commit cannot tell which bean has used a datasource.
            next.bean().calls().usedResources().leave();
        }
        return convertCurrent();
    }

    private @Nullable Member nextOfSession() {
        Delivery next = session.receiver().extendBatch(current());
        return next == null || !session.admitsToBatch(next) ? null : new Member(session.bean(), next);
    }

    private @Nullable Member nextOf(RedoBatch batch) {
        for (BoundBean bean : partners) {
            Delivery next = batch.extend(bean.flow(), session.settlement().sentMessages());
            if (next != null) {
                return new Member(bean, next);
            }
        }
        return null;
    }

    /** Call it once for each delivery. */
    Message convertCurrent() {
        Delivery delivery = current();
        bodyBytes += delivery.message().bodyLength();
        session.limit().rate().countDelivery();
        ClientMessageContext context = new ClientMessageContext(last().bean().deserialization());
        return delivery.doubted() && mayHaveFailedUncounted()
                ? InboundMessages.redelivered(delivery, context)
                : InboundMessages.of(delivery, context);
    }

    private boolean mayHaveFailedUncounted() {
        return mayGrow()
                || session.bean().outcomes().expectsUncountedFailures()
                || session.settlement().runAhead().order().repeatsUncounted();
    }

    private boolean mayGrow() {
        return redo != null || session.limit().allowsBatches();
    }

    private Member last() {
        return members.get(members.size() - 1);
    }

    /** Called when the transaction has ended. */
    @Override
    public void close() {
        last().bean().calls().end();
        guests.values().forEach(BeanEndpoint::release);
        end.complete(null);
    }
}
