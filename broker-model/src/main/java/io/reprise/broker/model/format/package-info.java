/** The format levels, which let two releases share a database and a cluster. Internal. */
@NullMarked
package io.reprise.broker.model.format;

import org.jspecify.annotations.NullMarked;
