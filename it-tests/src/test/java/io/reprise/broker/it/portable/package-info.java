/** Runs the same application archives, with the same assertions, on stock Artemis and on Reprise. */
@NullMarked
package io.reprise.broker.it.portable;

import org.jspecify.annotations.NullMarked;
