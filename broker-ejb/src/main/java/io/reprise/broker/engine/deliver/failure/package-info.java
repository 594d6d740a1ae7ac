/** What an endpoint remembers about failed deliveries, paused beans and messages that cannot be delivered. */
@NullMarked
package io.reprise.broker.engine.deliver.failure;

import org.jspecify.annotations.NullMarked;
