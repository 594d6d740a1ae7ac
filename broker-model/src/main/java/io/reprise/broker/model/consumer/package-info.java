/** The credit-based consumer SPI that every protocol uses. */
@NullMarked
package io.reprise.broker.model.consumer;

import org.jspecify.annotations.NullMarked;
