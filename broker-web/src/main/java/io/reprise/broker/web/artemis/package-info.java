/** Serves the factory and adapter names of WildFly's Artemis from Reprise, as {@code reprise-setup.cli} asks in replace mode. */
@NullMarked
package io.reprise.broker.web.artemis;

import org.jspecify.annotations.NullMarked;
