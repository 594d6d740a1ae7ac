/** What the configuration of WildFly's Artemis means for Reprise. The adapter and the offline migration check share it. */
@NullMarked
package io.reprise.broker.model.spi.artemis;

import org.jspecify.annotations.NullMarked;
