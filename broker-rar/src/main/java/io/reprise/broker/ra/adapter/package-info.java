/** The resource adapter's life cycle and its callbacks from the container. */
@NullMarked
package io.reprise.broker.ra.adapter;

import org.jspecify.annotations.NullMarked;
