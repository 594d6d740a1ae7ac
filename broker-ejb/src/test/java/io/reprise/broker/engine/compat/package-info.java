/** Tests that run the adapters for the released interfaces on the real engine. */
@NullMarked
package io.reprise.broker.engine.compat;

import org.jspecify.annotations.NullMarked;
