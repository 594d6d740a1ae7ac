/** Durable state of client sessions, which a protocol changes atomically with messages. */
@NullMarked
package io.reprise.broker.model.session;

import org.jspecify.annotations.NullMarked;
