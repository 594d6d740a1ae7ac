package io.reprise.broker.model.message;

/**
 * The parts of a message that only its publisher's protocol can represent. The engine stores them without reading them. An envelope
 * does not repeat the body. The array must not be modified.
 */
public record Envelope(Protocol protocol, byte[] bytes) {
    /** The protocol that can read an envelope. The ordinals are stored. */
    public enum Protocol {
        AMQP,
        MQTT,
        HTTP,
        CORE;

        static Protocol ofOrdinal(int ordinal) {
            Protocol[] known = values();
            if (ordinal >= known.length) {
                throw new MalformedWireException("envelope protocol " + ordinal + ", allowed 0-" + (known.length - 1));
            }
            return known[ordinal];
        }
    }
}
