/**
 * The activation properties: their declarations, the parser, and the immutable settings that result. The container's deployment thread
 * parses them, and any thread reads them.
 */
@NullMarked
package io.reprise.broker.ra.inbound.settings;

import org.jspecify.annotations.NullMarked;
