/** The password check that the server or an embedding program provides. */
@NullMarked
package io.reprise.broker.model.spi.access;

import org.jspecify.annotations.NullMarked;
