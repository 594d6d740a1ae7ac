package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.log.BodyLocation;

/**
 * The body of a prepared message, to be copied into the commit's entry [LOG.md L26].
 *
 * @param content the bytes; empty if they were uploaded
 * @param uploaded the location of the new upload; {@link BodyLocation#NOT_STORED} if the bytes go into the entry
 */
public record BranchBody(byte[] content, BodyLocation uploaded) {}
