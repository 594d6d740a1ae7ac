/**
 * The internal interfaces between the engine, the adapter and the web module. This package and its subpackages are not API and may
 * change in any release; see {@code docs/java-api.md}. Every method is abstract, and no public type exposes these types.
 */
@NullMarked
package io.reprise.broker.model.spi;

import org.jspecify.annotations.NullMarked;
