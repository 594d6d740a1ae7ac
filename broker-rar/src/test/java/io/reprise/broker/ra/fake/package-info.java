/**
 * Test doubles for the adapter: decorators that observe and script an in-memory broker, and stand-ins for the
 * container.
 */
@NullMarked
package io.reprise.broker.ra.fake;

import org.jspecify.annotations.NullMarked;
