/** The SPI through which the adapter, the HTTP API and embedding programs reach the engine. */
@NullMarked
package io.reprise.broker.model.vpn;

import org.jspecify.annotations.NullMarked;
