/** The {@code reprise} command. It uses only the documented HTTP API and is not part of the EAR. */
@NullMarked
package io.reprise.broker.cli;

import org.jspecify.annotations.NullMarked;
