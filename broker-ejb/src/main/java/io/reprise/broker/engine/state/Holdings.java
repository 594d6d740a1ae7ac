package io.reprise.broker.engine.state;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import java.util.function.LongFunction;

/**
 * Everything that an endpoint holds. Each message is in exactly one part. Guards, plans and confirmations use this record, and add up nothing
 * themselves.
 *
 * @param live the backlog that is being delivered, including a replay's copies and messages that are delayed, in flight or held
 * @param setAside the messages that a replay has set aside, except those whose copy is live
 * @param postponed the new messages that wait for a replay to end
 * @param staged the new messages that wait for a drain to end
 * @param reserved the messages that prepared transactions will add
 * @param sizeBytes the size of all parts, in which a message and its replayed copy both count
 */
public record Holdings(long live, long setAside, long postponed, long staged, long reserved, long sizeBytes) {
    public static final Holdings NONE = new Holdings(0, 0, 0, 0, 0, 0);

    /** @param ownById returns what an endpoint holds without its staging queue */
    public static Holdings of(EndpointConfig endpoint, EndpointDirectory directory, LongFunction<Holdings> ownById) {
        EndpointConfig staging = directory.stagingQueues().of(endpoint);
        Holdings own = ownById.apply(endpoint.id());
        return staging == null ? own : own.withStaged(ownById.apply(staging.id()));
    }

    /** Returns how many messages the endpoint's deletion would destroy. */
    public long total() {
        return live + outsideBacklog();
    }

    /** Returns the messages that no listing shows, and that can join the backlog later. */
    public long outsideBacklog() {
        return behindReplay() + incoming();
    }

    /** Returns the messages that have yet to reach the endpoint, and that a replay therefore leaves alone. */
    public long incoming() {
        return staged + reserved;
    }

    public long behindReplay() {
        return setAside + postponed;
    }

    private Holdings withStaged(Holdings queue) {
        return new Holdings(
                live,
                setAside,
                postponed,
                queue.total() - queue.reserved,
                reserved + queue.reserved,
                sizeBytes + queue.sizeBytes);
    }

    /** Describes the total for an error message, and where messages wait that no listing shows. */
    public String describe() {
        return total() + " messages on it" + part(behindReplay(), "behind a replay")
                + part(staged, "waiting for a drain") + part(reserved, "in prepared transactions");
    }

    private static String part(long count, String place) {
        return count == 0 ? "" : ", " + count + " of them " + place;
    }
}
