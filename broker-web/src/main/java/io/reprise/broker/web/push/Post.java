package io.reprise.broker.web.push;

import io.reprise.broker.model.consumer.Outcome;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.management.PushFigures;
import io.reprise.broker.model.spi.memory.MemoryAccount;
import java.util.List;

/** One message that is being posted to a target. Used by one thread at a time. */
final class Post {
    private final Target target;
    private final Binding binding;
    private final Delivery delivery;
    private final long deadlineMillis;
    private final List<PushFigures> figures;
    private final MemoryAccount memory;
    private Runnable breaker = () -> {};
    private boolean shed;

    /**
     * @param counters the counters that this request updates
     */
    Post(
            Target target,
            Binding binding,
            Delivery delivery,
            long deadlineMillis,
            List<PushFigures> figures,
            MemoryAccount memory) {
        this.memory = memory;
        this.target = target;
        this.binding = binding;
        this.delivery = delivery;
        this.deadlineMillis = deadlineMillis;
        this.figures = figures;
    }

    Target target() {
        return target;
    }

    PendingOutcome settle(Outcome outcome) {
        return binding.receiver().settle(delivery.token(), outcome);
    }

    Delivery delivery() {
        return delivery;
    }

    long deadlineMillis() {
        return deadlineMillis;
    }

    List<PushFigures> figures() {
        return figures;
    }

    void begin() {
        memory.add(delivery.message().sizeBytes());
        target.begun();
        binding.begun();
        figures.forEach(PushFigures::taken);
    }

    /** Records the action that aborts the request, once it has been sent. */
    void sent(Runnable by) {
        breaker = by;
    }

    /** Aborts the request. Has no effect if the response has already arrived. */
    void breakOff() {
        breaker.run();
    }

    /** Aborts the request because the broker needs the memory. */
    void shed() {
        shed = true;
        breakOff();
    }

    boolean isShed() {
        return shed;
    }

    void end() {
        memory.release(delivery.message().sizeBytes());
        target.ended();
        binding.ended();
    }
}
