/** Parsing of a consumer's destination options and selector. */
@NullMarked
package io.reprise.broker.ra.jms.options;

import org.jspecify.annotations.NullMarked;
