/** Tests that run the adapters from the public API to the internal SPI on the real engine. */
@NullMarked
package io.reprise.broker.engine.compat;

import org.jspecify.annotations.NullMarked;
