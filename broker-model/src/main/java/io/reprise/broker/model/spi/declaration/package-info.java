/** The destinations that an application server declares, as the adapter passes them to the engine. */
@NullMarked
package io.reprise.broker.model.spi.declaration;

import org.jspecify.annotations.NullMarked;
