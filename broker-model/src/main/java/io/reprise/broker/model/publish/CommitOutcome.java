package io.reprise.broker.model.publish;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;

/** The result of committing a {@link WorkUnit}. */
public sealed interface CommitOutcome {

    /**
     * The work unit is stored durably.
     *
     * @param firstMsgId the id of its first message, which the other ids follow consecutively; 0 if it published none
     * @param messages the number of ids assigned; a dropped duplicate gets no id
     * @param discarded how many of them were sent to a queue, and kept by no endpoint. A queue's selector drops a message without
     *     an error, and so can a full or disabled queue
     */
    record Stored(long firstMsgId, int messages, int discarded) implements CommitOutcome {
        public Stored(long firstMsgId, int messages) {
            this(firstMsgId, messages, 0);
        }
    }

    /**
     * The work unit has passed all checks, and the next commit will store it. This is the result of a non-persistent
     * send that does not wait for storage. If that commit fails, the message is lost and counted as lost.
     *
     * @param messages the number of messages, excluding dropped duplicates
     */
    record Admitted(int messages) implements CommitOutcome {}

    /**
     * The work unit was rejected (a NACK), and no part of it took effect.
     *
     * @param code the reason
     * @param text names the failed operation, the object, and the actual and allowed values
     * @param keepsRoom see {@link BrokerException#keepsRoom}
     */
    record Rejected(ErrorCode code, String text, boolean keepsRoom) implements CommitOutcome {
        public Rejected(ErrorCode code, String text) {
            this(code, text, false);
        }

        public BrokerException toException() {
            return new BrokerException(code, text, keepsRoom);
        }
    }

    /** The work unit may or may not have been stored. Resend it with the same publisher sequence. */
    record Unknown(String text) implements CommitOutcome {}

    /**
     * Returns the result of a stored or admitted work unit; an admitted one has no ids. Otherwise throws with the
     * rejection's code or {@code OUTCOME_UNKNOWN}.
     */
    default Stored orThrow() {
        if (this instanceof Stored stored) {
            return stored;
        }
        if (this instanceof Admitted admitted) {
            return new Stored(0, admitted.messages());
        }
        if (this instanceof Rejected rejected) {
            throw rejected.toException();
        }
        throw new BrokerException(ErrorCode.OUTCOME_UNKNOWN, ((Unknown) this).text());
    }
}
