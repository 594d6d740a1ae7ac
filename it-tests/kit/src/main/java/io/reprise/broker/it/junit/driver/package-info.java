/** Internal: the calls from a test to its broker. They need no library, because they are also deployed with the test. */
@NullMarked
package io.reprise.broker.it.junit.driver;

import org.jspecify.annotations.NullMarked;
