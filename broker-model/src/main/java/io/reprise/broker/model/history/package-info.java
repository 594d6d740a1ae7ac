/** What happened to a message, from its publication to its removal. See docs/finding-messages.md. */
@NullMarked
package io.reprise.broker.model.history;

import org.jspecify.annotations.NullMarked;
