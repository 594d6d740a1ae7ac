/** The engine's configuration properties and their values. */
@NullMarked
package io.reprise.broker.engine.configuration;

import org.jspecify.annotations.NullMarked;
