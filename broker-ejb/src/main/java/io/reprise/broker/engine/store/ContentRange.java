package io.reprise.broker.engine.store;

import io.reprise.broker.engine.log.BodyLocation;

/**
 * Where the content of one message is stored.
 *
 * @param commitNo the log entry (one commit's row) that lists the message
 * @param bodyBytes the length of that entry's body when its metadata was read
 */
public record ContentRange(long commitNo, int bodyBytes, BodyLocation location) {}
