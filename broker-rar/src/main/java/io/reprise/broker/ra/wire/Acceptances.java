package io.reprise.broker.ra.wire;

import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.DeliverySettler;
import io.reprise.broker.model.spi.consumer.NetworkReceiver;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Merges the acknowledgements of one socket read into one work unit per consumer. The protocol must {@link #flush} at the end
 * of the read, and before it handles anything but another acknowledgement. Event loop only.
 */
public final class Acceptances {
    private final DeliverySettler settler;
    private final BiConsumer<PendingOutcome, Runnable> track;
    private final Map<NetworkReceiver, Batch> batches = new LinkedHashMap<>(2);
    private int unawaitedUnits;

    private static final class Batch {
        final WorkUnit unit = new WorkUnit();
        final List<Runnable> confirmations = new ArrayList<>(0);
    }

    /** @param track watches a unit's outcome, and runs the action on the event loop if the unit is stored */
    public Acceptances(DeliverySettler settler, BiConsumer<PendingOutcome, Runnable> track) {
        this.settler = settler;
        this.track = track;
    }

    /** @param confirmation runs when the acknowledgement is stored; null if the client does not wait for that */
    public void add(NetworkReceiver receiver, long token, @Nullable Runnable confirmation) {
        Batch batch = batches.computeIfAbsent(receiver, unused -> new Batch());
        receiver.acknowledge(token, batch.unit);
        if (confirmation != null) {
            batch.confirmations.add(confirmation);
        }
    }

    /** Whether everything that was added has been submitted. */
    public boolean isEmpty() {
        return batches.isEmpty();
    }

    /** Submits what was added. Does not block, because nothing is published. */
    public void flush() {
        submitAll(false);
    }

    /** Makes the broker store all acknowledgements at once, because a request now waits for them. */
    public void hurry() {
        if (batches.isEmpty() && unawaitedUnits > 0) {
            settler.submit(new WorkUnit());
        }
        submitAll(true);
    }

    private void submitAll(boolean hurried) {
        if (!batches.isEmpty()) {
            List<Batch> all = List.copyOf(batches.values());
            batches.clear();
            all.forEach(batch -> submit(batch, hurried || !batch.confirmations.isEmpty()));
        }
    }

    private void submit(Batch batch, boolean awaited) {
        int unawaited = awaited ? 0 : 1;
        unawaitedUnits += unawaited;
        PendingOutcome outcome = batch.unit.isEmpty()
                ? PendingOutcome.done()
                : settler.submit(awaited ? batch.unit : batch.unit.unawaited());
        track.accept(outcome, () -> {
            unawaitedUnits -= unawaited;
            batch.confirmations.forEach(Runnable::run);
        });
    }
}
