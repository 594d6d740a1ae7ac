/** What the adapter and the web module report to each other and to the engine: activations, alarms, events and push statistics. */
@NullMarked
package io.reprise.broker.model.spi.management;

import org.jspecify.annotations.NullMarked;
