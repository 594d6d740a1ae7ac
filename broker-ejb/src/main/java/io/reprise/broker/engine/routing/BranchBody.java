package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.log.BodyLocation;

/**
 * The body of a message in a prepared XA branch, to be copied into the log entry (database row) that commits it [LOG.md L26].
 *
 * @param content the bytes; empty if they were stored in separate rows (uploaded)
 * @param uploaded where those rows hold the body; {@link BodyLocation#NOT_STORED} if the bytes go into the entry
 */
public record BranchBody(byte[] content, BodyLocation uploaded) {}
