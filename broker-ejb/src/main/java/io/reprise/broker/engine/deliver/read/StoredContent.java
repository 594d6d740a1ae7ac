package io.reprise.broker.engine.deliver.read;

import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;

/** A message read from the log: its metadata and its stored bytes. */
public record StoredContent(MessageSlot slot, byte[] content) {
    /** Decodes the message as selectors see it. */
    public Message forSelector() {
        return MessageCodec.decode(content).arrivedAt(slot.spooledTimeMillis());
    }
}
