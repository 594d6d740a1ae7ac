/** The broker's memory budget, and the accounts through which buffers are charged to it. */
@NullMarked
package io.reprise.broker.model.spi.memory;

import org.jspecify.annotations.NullMarked;
