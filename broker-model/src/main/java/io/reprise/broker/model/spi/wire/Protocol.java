package io.reprise.broker.model.spi.wire;

import java.util.Locale;

/** A messaging protocol for which the broker opens its own ports. */
public enum Protocol {
    AMQP,
    MQTT,

    /** Artemis's core protocol, which WildFly's remote clients speak. */
    CORE;

    /** Returns the name used in settings, metrics and URIs. */
    public String slug() {
        return name().toLowerCase(Locale.ROOT);
    }
}
