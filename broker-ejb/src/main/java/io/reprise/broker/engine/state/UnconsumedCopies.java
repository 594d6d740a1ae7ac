package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;

/** Counts the copies of an endpoint's last replay that left it without an acknowledgement. */
public record UnconsumedCopies(long deadLettered, long discarded) {
    public static final UnconsumedCopies NONE = new UnconsumedCopies(0, 0);

    UnconsumedCopies plus(Effect.ReplayUnconsumed more) {
        return new UnconsumedCopies(deadLettered + more.deadLettered(), discarded + more.discarded());
    }

    void appendTo(WireWriter out) {
        out.writeVarLong(deadLettered).writeVarLong(discarded);
    }

    static UnconsumedCopies load(WireReader in) {
        return in.hasMore() ? new UnconsumedCopies(in.readVarLong(), in.readVarLong()) : NONE;
    }
}
