/** The start-up singleton, which starts and stops the engine with the application server. */
@NullMarked
package io.reprise.broker.engine.lifecycle;

import org.jspecify.annotations.NullMarked;
