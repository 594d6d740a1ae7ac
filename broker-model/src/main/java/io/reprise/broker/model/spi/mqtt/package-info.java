/** MQTT sessions as administrators see them. */
@NullMarked
package io.reprise.broker.model.spi.mqtt;

import org.jspecify.annotations.NullMarked;
