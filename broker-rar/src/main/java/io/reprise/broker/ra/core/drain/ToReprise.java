package io.reprise.broker.ra.core.drain;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.transfer.ImportedMessage;
import io.reprise.broker.ra.artemis.ArtemisMessage;
import io.reprise.broker.ra.artemis.ArtemisQueue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The move from Artemis. */
record ToReprise(DefaultVpn vpn, Batches batches) implements Direction {
    @Override
    public long remaining(Pairing pairing) {
        return pairing.artemisMsgs();
    }

    /** An empty subscription is needed too, or its subscriber would miss what is published before it connects. */
    @Override
    public boolean needsTarget(Pairing pairing) {
        return pairing.backlog() == null
                && !pairing.isConsumedOnArtemis()
                && (pairing.artemisMsgs() > 0 || !pairing.endpoint().isQueue());
    }

    @Override
    public void check(Pairing pairing) {
        ArtemisQueue queue = Objects.requireNonNull(pairing.queue());
        if (pairing.isConsumedOnArtemis()) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED, "It has consumers on Artemis, such as a bridge or a bean that stays there");
        }
        if (!Counterparts.endpoint(queue).isQueue() && pairing.backlog() == null) {
            Counterparts.topic(queue, vpn.names());
            Counterparts.selector(queue);
        }
    }

    @Override
    public void createTarget(Pairing pairing) {
        vpn.create(Objects.requireNonNull(pairing.queue()));
    }

    @Override
    public boolean moveBatch(Pairing pairing, Attempts attempts) {
        ArtemisQueue queue = Objects.requireNonNull(pairing.queue());
        SizeLimit limit = SizeLimit.of(pairing);
        if (attempts.stopReason(limit).isPresent()) {
            return false;
        }
        List<ArtemisMessage> next = pairing.store().peek(queue.name(), attempts.batchSize(), attempts.skipped());
        Conversion conversion = new Conversion(vpn, batches.clock().millis());
        Map<Long, ImportedMessage> batch = new LinkedHashMap<>();
        long bytes = 0;
        for (int i = 0; i < next.size() && bytes < Batches.MAX_BYTES; i++) {
            try {
                ImportedMessage imported = conversion.toReprise(next.get(i), pairing.store(), queue, limit);
                batch.put(next.get(i).id(), imported);
                bytes += imported.message().sizeBytes();
            } catch (SizeLimit.Exceeded e) {
                if (batch.isEmpty()) {
                    attempts.stop(limit, e);
                }
                break;
            } catch (BrokerException e) {
                attempts.skip(next.get(i).id(), e);
            }
        }
        if (!batch.isEmpty()) {
            batches.toReprise(
                    pairing.store(),
                    new DrainNote.Batch(
                            false, queue.id(), queue.name(), pairing.endpoint(), 0, List.copyOf(batch.keySet())),
                    List.copyOf(batch.values()));
        }
        return !next.isEmpty();
    }

    @Override
    public String unavailableReason() {
        return "Artemis does not offer the messages yet: they are in an open transaction, or paged on a paused queue";
    }
}
