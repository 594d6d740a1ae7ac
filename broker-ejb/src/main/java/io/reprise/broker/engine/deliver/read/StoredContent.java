package io.reprise.broker.engine.deliver.read;

import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.spi.ArrivedMessage;

/** A message read from the log: its metadata and its stored bytes. */
public record StoredContent(MessageSlot slot, byte[] content) {
    /** Decodes the message as selectors see it. */
    public ArrivedMessage forSelector() {
        return new ArrivedMessage(MessageCodec.decode(content), slot.spooledTimeMillis());
    }
}
