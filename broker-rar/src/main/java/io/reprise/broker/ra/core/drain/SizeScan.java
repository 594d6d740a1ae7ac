package io.reprise.broker.ra.core.drain;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.ra.artemis.ArtemisMessage;
import io.reprise.broker.ra.artemis.ArtemisQueue;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** A dry run's search of one of Artemis's queues for messages that are too large to move. Not thread-safe. */
final class SizeScan {
    private final Pairing pairing;
    private final ArtemisQueue queue;
    private final SizeLimit limit;
    private final Conversion conversion;
    private int found;
    private long largestBytes;
    private String largest = "";
    private String unconvertible = "";

    SizeScan(Pairing pairing, Conversion conversion) {
        this.pairing = pairing;
        this.conversion = conversion;
        queue = Objects.requireNonNull(pairing.queue());
        limit = SizeLimit.of(pairing);
    }

    /** Returns whether it has seen all messages. */
    boolean run(BooleanSupplier mayGoOn) {
        return pairing.store().visitLarge(queue.name(), limit.safeArtemisBytes(), mayGoOn, this::check);
    }

    private void check(ArtemisMessage message) {
        try {
            conversion.check(message, pairing.store(), queue, limit);
        } catch (SizeLimit.Exceeded e) {
            found++;
            if (e.sizeBytes > largestBytes) {
                largestBytes = e.sizeBytes;
                largest = String.valueOf(e.getMessage());
            }
        } catch (BrokerException e) {
            found++;
            unconvertible = Attempts.describe(message.id(), e) + ". ";
        }
    }

    /** Names the largest message, whose size is the limit that all need. */
    Optional<String> obstacle() {
        String count = found > 1 ? found + " messages cannot move. " : "";
        return found == 0 ? Optional.empty() : Optional.of((count + unconvertible + largest).strip());
    }
}
