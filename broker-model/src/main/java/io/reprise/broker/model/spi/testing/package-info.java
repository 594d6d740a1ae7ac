/** What a broker in test mode offers to the test kit. */
@NullMarked
package io.reprise.broker.model.spi.testing;

import org.jspecify.annotations.NullMarked;
