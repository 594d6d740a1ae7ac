package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.log.Consumption.Sends;
import io.reprise.broker.engine.log.SendsDigest;
import io.reprise.broker.engine.log.WorkOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Compares what a redone transaction would have sent with what was sent for its messages the first time [LOG.md L49]. */
final class DroppedSends {
    private DroppedSends() {}

    /** Returns null if the record does not say what was sent the first time. */
    static @Nullable Sends compare(SendsDigest dropped, List<EngineDelivery> redone) {
        List<Consumption> originals = new ArrayList<>();
        SendsDigest difference = dropped;
        for (EngineDelivery delivery : redone) {
            Consumption original = delivery.original();
            if (original == null || original.commit() == null) {
                return null;
            }
            originals.add(original);
            if (original.sends() != null) {
                difference = difference.minus(original.sends().digest());
            }
        }
        originals.sort(Comparator.comparingLong(Consumption::order));
        return new Sends(
                isRegrouped(originals) ? Sends.Kind.REGROUPED : Sends.Kind.DIFFERENCE, redone.size(), difference);
    }

    /**
     * A message that is sent during JPA's flush, or just before the commit, appears under a later transaction of its batch. So if one
     * transaction may have too few sends, and a later one too many, only the sum of the batch's differences counts.
     *
     * @param batch the sends of each transaction, which are changed in place
     */
    static void allowForLateSends(List<Optional<Sends>> batch) {
        boolean mayOwe = false;
        boolean mayBeLate = false;
        for (Optional<Sends> each : batch) {
            Sends sends = each.orElse(null);
            if (sends != null && sends.kind() != Sends.Kind.SENT) {
                boolean isPartial = sends.kind() == Sends.Kind.REGROUPED;
                mayBeLate |= mayOwe && (isPartial || sends.digest().messages() > 0);
                mayOwe |= isPartial || sends.digest().messages() < 0;
            }
        }
        if (mayBeLate) {
            batch.replaceAll(each -> each.map(DroppedSends::regrouped));
        }
    }

    private static Sends regrouped(Sends sends) {
        return sends.kind() == Sends.Kind.SENT
                ? sends
                : new Sends(Sends.Kind.REGROUPED, sends.acknowledgements(), sends.digest());
    }

    /** The start of a transaction that sent nothing can be judged alone, so its size does not matter. */
    private static boolean isRegrouped(List<Consumption> originals) {
        Consumption first = originals.get(0);
        return !WorkOrder.beginsTransaction(first.order())
                || (first.sends() != null && first.sends().acknowledgements() != originals.size())
                || IntStream.range(1, originals.size())
                        .anyMatch(n -> originals.get(n).order()
                                != WorkOrder.following(originals.get(n - 1).order()));
    }
}
