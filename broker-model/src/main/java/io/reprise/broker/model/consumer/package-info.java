/** The outcomes of a delivery, and the released receiver interfaces, which are deprecated. */
@NullMarked
package io.reprise.broker.model.consumer;

import org.jspecify.annotations.NullMarked;
