/** Erasure through every protocol, across a crash. */
@NullMarked
package io.reprise.broker.it.erasure;

import org.jspecify.annotations.NullMarked;
