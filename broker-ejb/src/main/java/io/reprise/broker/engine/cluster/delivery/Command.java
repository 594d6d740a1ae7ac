package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;

/** The frames that a consumer's node sends to the VPN's owner. Each starts with its target's id. Ordinals are part of the protocol. */
enum Command {
    BIND,
    IS_ACTIVE,
    START_REPLAY,
    UNBIND,
    OPEN_SESSION,
    ATTACH,
    END_CONNECTION,
    /** Allows a session's deliveries up to a sequence number. */
    CREDIT,
    /** Withdraws the credit, and returns the deliveries that the consumer has not taken. */
    REVOKE,
    CLOSE_SESSION,
    PRESENT,
    BEGIN_BATCH,
    JOIN_BATCH,
    RECORD_FAILURE,
    /** Carries a {@link io.reprise.broker.model.spi.consumer.DeliveryAction}. */
    APPLY,
    FAIL,
    REJECT,
    OPEN_BROWSER,
    BROWSE,
    CLOSE_BROWSER,
    CREATE_TEMPORARY,
    CLOSE_TEMPORARY,
    LOCK,
    UNLOCK,
    TERM,
    CHANGE_QUEUE,
    ANNOTATE,
    ENABLE_PROBES,
    MARK_OUTAGE,
    RESUME,
    RECORD_ENDING,
    PRESENT_ALL,
    REPORT_COMMIT;

    private static final Command[] ALL = values();

    WireWriter to(long target) {
        return new WireWriter(32).writeByte(ordinal()).writeVarLong(target);
    }

    static Command read(WireReader in) {
        return Codecs.constant(ALL, in);
    }
}
