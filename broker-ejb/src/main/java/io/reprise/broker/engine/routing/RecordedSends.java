package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.log.Consumption.Sends;
import io.reprise.broker.engine.log.SendsDigest;
import io.reprise.broker.engine.log.WorkOrder;
import io.reprise.broker.model.message.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds what to record of a transaction's sends [LOG.md L49]. For example, a bean consumes order 7 and sends payment 41, whose digest is
 * recorded. In the redo it sends payment 43. That message is dropped, and the difference is recorded for the recovery's result.
 */
final class RecordedSends {

    private RecordedSends() {}

    /** Returns one for each transaction; empty if there is nothing to record. */
    static List<Optional<Sends>> of(List<ConsumerTransaction> batch) {
        List<Optional<Sends>> sends = new ArrayList<>(batch.size());
        batch.forEach(transaction -> sends.add(Optional.ofNullable(of(transaction))));
        allowForLateSends(sends);
        sends.replaceAll(each -> each.filter(found -> !found.digest().equals(SendsDigest.NOTHING)));
        return sends;
    }

    private static @Nullable Sends of(ConsumerTransaction transaction) {
        List<EngineDelivery> deliveries = transaction.recorded();
        if (deliveries.isEmpty()) {
            return null;
        }
        List<Message> sent = transaction.unit().publishes();
        return transaction.dropsSends()
                ? compare(sent, deliveries)
                : new Sends(Sends.Kind.SENT, deliveries.size(), SendsDigest.of(sent, /* mapsUnordered= */ true));
    }

    /** Uses the digest function of the original. Returns null if the record does not say what was sent the first time. */
    private static @Nullable Sends compare(List<Message> dropped, List<EngineDelivery> redone) {
        List<Consumption> originals = new ArrayList<>();
        SendsDigest expected = SendsDigest.NOTHING;
        boolean mapsUnordered = false;
        for (EngineDelivery delivery : redone) {
            Consumption original = delivery.original();
            if (original == null || original.commit() == null) {
                return null;
            }
            originals.add(original);
            mapsUnordered |= original.commit().mapsUnordered();
            if (original.sends() != null) {
                expected = expected.plus(original.sends().digest());
            }
        }
        SendsDigest difference = SendsDigest.of(dropped, mapsUnordered).minus(expected);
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
    private static void allowForLateSends(List<Optional<Sends>> batch) {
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
            batch.replaceAll(each -> each.map(RecordedSends::regrouped));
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
