package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.log.MessageSlot;

/**
 * A message read from the log.
 *
 * @param slot the message's metadata from its entry's head
 * @param content the stored bytes
 */
public record StoredContent(MessageSlot slot, byte[] content) {}
