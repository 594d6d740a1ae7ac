/** Large message bodies, written and read over a link one chunk at a time. */
@NullMarked
package io.reprise.broker.engine.cluster.body;

import org.jspecify.annotations.NullMarked;
