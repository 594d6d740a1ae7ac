/** Moving stored messages between this broker and another; see docs/design/DRAIN.md. */
@NullMarked
package io.reprise.broker.model.spi.transfer;

import org.jspecify.annotations.NullMarked;
