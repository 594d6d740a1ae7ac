/** Raises the format level of a running broker, once no older node can be affected. */
@NullMarked
package io.reprise.broker.engine.upgrade;

import org.jspecify.annotations.NullMarked;
