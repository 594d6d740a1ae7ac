/** Shared fixtures of this module's tests: an in-memory broker behind the real HTTP stack. */
@NullMarked
package io.reprise.broker.web;

import org.jspecify.annotations.NullMarked;
