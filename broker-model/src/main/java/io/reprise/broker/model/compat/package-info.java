/**
 * Adapters that implement the public interfaces on top of the SPI. The classes are not API, and product code creates
 * them only where it hands an object to an application.
 */
@NullMarked
package io.reprise.broker.model.compat;

import org.jspecify.annotations.NullMarked;
