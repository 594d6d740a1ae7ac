/** The delivery states of an endpoint's messages, and what the log records about them. */
@NullMarked
package io.reprise.broker.engine.deliver.state;

import org.jspecify.annotations.NullMarked;
