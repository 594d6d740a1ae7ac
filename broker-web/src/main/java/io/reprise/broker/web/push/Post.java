package io.reprise.broker.web.push;

import io.reprise.broker.model.consumer.Outcome;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.management.PushFigures;
import io.reprise.broker.model.spi.memory.MemoryAccount;
import java.util.List;

/** One message on its way. One thread at a time. */
final class Post {
    private final Target target;
    private final Binding binding;
    private final Delivery delivery;
    private final long deadlineMillis;
    private final List<PushFigures> figures;
    private final MemoryAccount memory;
    private Runnable breaker = () -> {};
    private boolean shed;

    /** @param figures where it counts */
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

    /** It is on its way, and can be broken off by that. */
    void sent(Runnable by) {
        breaker = by;
    }

    /** Its time is over. Without effect on one that is answered already. */
    void breakOff() {
        breaker.run();
    }

    /** Breaks it off because the broker needs the memory. */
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
