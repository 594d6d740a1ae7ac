package io.reprise.broker.engine.log;

import io.reprise.broker.model.delivery.DeadLetter;
import org.jspecify.annotations.Nullable;

/**
 * One acknowledgement, as a recovery needs it [LOG.md L44].
 *
 * @param msgId the id under which the message was published
 * @param order its {@link WorkOrder}
 * @param recoveryCommitNo where the recovery began that delivered it again; 0 for other deliveries
 * @param deadLetter the dead-letter details that the consumer saw
 * @param commit null if the transaction began to commit below format level 4, or before the replay log was created
 * @param sends only on a transaction's first acknowledgement; null if the digest is {@link SendsDigest#NOTHING}
 */
public record Consumption(
        long endpointId,
        long msgId,
        long order,
        long recoveryCommitNo,
        @Nullable DeadLetter deadLetter,
        @Nullable Commit commit,
        @Nullable Sends sends) {
    /** An acknowledgement of whose transaction nothing else is known. */
    public Consumption(
            long endpointId, long msgId, long order, long recoveryCommitNo, @Nullable DeadLetter deadLetter) {
        this(endpointId, msgId, order, recoveryCommitNo, deadLetter, null, null);
    }

    /**
     * How the acknowledgement was committed [LOG.md L50].
     *
     * @param coordinated whether together with another resource: in two phases, or in a shared transaction
     * @param concurrent whether the endpoint's consumers could process several messages at once
     * @param remote whether the consumer was a core, AMQP, MQTT or HTTP client, or a webhook. Release 1.3 recorded only the first three
     * @param mapsUnordered whether the digest of its transaction ignores the order of each map
     */
    public record Commit(boolean coordinated, boolean concurrent, boolean remote, boolean mapsUnordered) {}

    /**
     * What a transaction sent, or how its dropped sends differ from the original ones [LOG.md L49].
     *
     * @param acknowledgements how many the transaction has
     */
    public record Sends(Kind kind, int acknowledgements, SendsDigest digest) {
        /** What the digest stands for. The ordinals are stored. */
        public enum Kind {
            SENT,
            /** The dropped sends minus the original ones. */
            DIFFERENCE,
            /** The same for a transaction that consumed a part of an original one, or several. Only the sum of these has a meaning. */
            REGROUPED
        }
    }
}
