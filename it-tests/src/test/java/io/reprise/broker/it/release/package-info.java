/** Tests that open the data of earlier releases, and the program that records it. */
@NullMarked
package io.reprise.broker.it.release;

import org.jspecify.annotations.NullMarked;
