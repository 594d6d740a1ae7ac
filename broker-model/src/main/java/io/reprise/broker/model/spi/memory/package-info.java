/** The broker's memory budget, and the accounts that track each buffer's share of it. */
@NullMarked
package io.reprise.broker.model.spi.memory;

import org.jspecify.annotations.NullMarked;
