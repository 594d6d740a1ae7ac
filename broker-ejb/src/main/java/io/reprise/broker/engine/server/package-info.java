/** All of the engine's reflective access to WildFly, Narayana and IronJacamar. */
@NullMarked
package io.reprise.broker.engine.server;

import org.jspecify.annotations.NullMarked;
