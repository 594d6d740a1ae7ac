/** The activations, alarms, events and push statistics that the modules report to each other. */
@NullMarked
package io.reprise.broker.model.spi.management;

import org.jspecify.annotations.NullMarked;
