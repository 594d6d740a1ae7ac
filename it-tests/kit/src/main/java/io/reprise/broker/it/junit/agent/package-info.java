/** Internal: the part of the kit that runs beside the broker, in the test's JVM or as a separate deployment. */
@NullMarked
package io.reprise.broker.it.junit.agent;

import org.jspecify.annotations.NullMarked;
