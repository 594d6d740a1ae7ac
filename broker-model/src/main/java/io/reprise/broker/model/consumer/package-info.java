/** The outcomes of a delivery, and the deprecated receiver interfaces of earlier versions. */
@NullMarked
package io.reprise.broker.model.consumer;

import org.jspecify.annotations.NullMarked;
