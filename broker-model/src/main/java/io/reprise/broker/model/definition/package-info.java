/** The model, reader, writer and import plan of a definitions document; see docs/definitions.md. */
@NullMarked
package io.reprise.broker.model.definition;

import org.jspecify.annotations.NullMarked;
