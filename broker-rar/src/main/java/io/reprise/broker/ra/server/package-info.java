/** All of the adapter's reflective access to WildFly, Narayana and IronJacamar. It depends on no other package of the adapter. */
@NullMarked
package io.reprise.broker.ra.server;

import org.jspecify.annotations.NullMarked;
