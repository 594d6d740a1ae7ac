/** Test mode: a clock that a test advances, faults on request, and a journal of messages. A production broker creates none of these. */
@NullMarked
package io.reprise.broker.engine.testing;

import org.jspecify.annotations.NullMarked;
