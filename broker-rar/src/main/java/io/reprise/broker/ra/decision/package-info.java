/** Keeps WildFly's decision to commit until an application's databases have committed too, and reports the commits that are unfinished. */
@NullMarked
package io.reprise.broker.ra.decision;

import org.jspecify.annotations.NullMarked;
