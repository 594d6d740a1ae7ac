package io.reprise.broker.web.push;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.consumer.Outcome;
import io.reprise.broker.model.spi.management.PushCounters;
import io.reprise.broker.model.spi.memory.MemoryAccount;
import io.reprise.broker.model.spi.memory.MessageMemory;
import java.util.List;

/** One message that is being posted to a target. Used by one thread at a time. */
final class InFlightPost {
    private final WebhookTarget target;
    private final Binding binding;
    private final Delivery delivery;
    private final long deadlineMillis;
    private final List<PushCounters> counters;
    private final MemoryAccount memory;
    private Runnable abortAction = () -> {};
    private boolean abortedForMemory;
    private int convertedBytes;

    InFlightPost(
            WebhookTarget target,
            Binding binding,
            Delivery delivery,
            long deadlineMillis,
            List<PushCounters> counters,
            MemoryAccount memory) {
        this.memory = memory;
        this.target = target;
        this.binding = binding;
        this.delivery = delivery;
        this.deadlineMillis = deadlineMillis;
        this.counters = counters;
    }

    WebhookTarget target() {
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

    List<PushCounters> counters() {
        return counters;
    }

    void begin() {
        memory.add(MessageMemory.bytes(delivery.message()));
        target.requestStarted();
        binding.requestStarted();
        counters.forEach(PushCounters::recordStarted);
    }

    /** Counts the request's body if it is a conversion of the message's, such as the JSON of a map. */
    void charge(PostRequest request) {
        convertedBytes = request.body() == delivery.message().body() ? 0 : request.body().length;
        memory.add(convertedBytes);
    }

    void setAbortAction(Runnable aborter) {
        abortAction = aborter;
    }

    /** Aborts the request. Has no effect if the response has already arrived. */
    void abort() {
        abortAction.run();
    }

    void abortForMemory() {
        abortedForMemory = true;
        abort();
    }

    boolean isAbortedForMemory() {
        return abortedForMemory;
    }

    void end() {
        memory.release(MessageMemory.bytes(delivery.message()) + (long) convertedBytes);
        target.requestFinished();
        binding.requestFinished();
    }
}
