/** MQTT sessions as administrators see them. */
@NullMarked
package io.reprise.broker.model.mqtt;

import org.jspecify.annotations.NullMarked;
