/** Topic names and topic filters. */
@NullMarked
package io.reprise.broker.model.topic;

import org.jspecify.annotations.NullMarked;
