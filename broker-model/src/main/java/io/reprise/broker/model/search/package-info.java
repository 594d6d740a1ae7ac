/** Searches of stored messages, with paging and a time limit. See docs/finding-messages.md. */
@NullMarked
package io.reprise.broker.model.search;

import org.jspecify.annotations.NullMarked;
