/** The options and selectors with which a consumer names its source. */
@NullMarked
package io.reprise.broker.ra.jms.options;

import org.jspecify.annotations.NullMarked;
