/** The management SPI: administration interfaces, settings, statistics, alarms and events. */
@NullMarked
package io.reprise.broker.model.management;

import org.jspecify.annotations.NullMarked;
