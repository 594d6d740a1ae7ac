/** MQTT 3.1.1 and 5, translated to the SPI; see docs/mqtt.md. Citations such as [MQTT-3.1.0-1] refer to version 5. */
@NullMarked
package io.reprise.broker.ra.mqtt;

import org.jspecify.annotations.NullMarked;
