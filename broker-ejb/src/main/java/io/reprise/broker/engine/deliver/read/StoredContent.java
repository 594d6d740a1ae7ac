package io.reprise.broker.engine.deliver.read;

import io.reprise.broker.engine.log.MessageSlot;

/** A message read from the log: its metadata and its stored bytes. */
public record StoredContent(MessageSlot slot, byte[] content) {}
