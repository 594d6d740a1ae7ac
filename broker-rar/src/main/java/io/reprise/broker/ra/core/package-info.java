/**
 * Artemis's core protocol, which WildFly's remote clients speak; see docs/core-protocol.md. Classes run on their connection's event loop
 * unless they say otherwise.
 */
@NullMarked
package io.reprise.broker.ra.core;

import org.jspecify.annotations.NullMarked;
