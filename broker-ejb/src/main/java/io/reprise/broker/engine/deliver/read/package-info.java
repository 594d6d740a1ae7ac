/** Reads stored messages from the database, through bounded caches. */
@NullMarked
package io.reprise.broker.engine.deliver.read;

import org.jspecify.annotations.NullMarked;
