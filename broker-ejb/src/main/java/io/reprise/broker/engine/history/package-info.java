/** Message histories: copying them from the log, and reading them back [LOG.md L33]. The history of a topic is in {@code live}. */
@NullMarked
package io.reprise.broker.engine.history;

import org.jspecify.annotations.NullMarked;
