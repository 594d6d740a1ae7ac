/** The naming conventions and the state of the Artemis broker that WildFly runs beside Reprise. */
@NullMarked
package io.reprise.broker.ra.artemis;

import org.jspecify.annotations.NullMarked;
