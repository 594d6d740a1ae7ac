/** Encodes the model's values and errors for links between nodes. */
@NullMarked
package io.reprise.broker.engine.cluster.codec;

import org.jspecify.annotations.NullMarked;
