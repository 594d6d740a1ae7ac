/** Routes each call of the SPI to the local engine or to the owner's node. */
@NullMarked
package io.reprise.broker.engine.cluster.route;

import org.jspecify.annotations.NullMarked;
