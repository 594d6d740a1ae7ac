/** Serial execution on shared thread pools. */
@NullMarked
package io.reprise.broker.model.work;

import org.jspecify.annotations.NullMarked;
