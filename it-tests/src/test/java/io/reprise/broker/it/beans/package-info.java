/** Tests of beans that fail, block or change, on a server with the pools of a production installation. */
@NullMarked
package io.reprise.broker.it.beans;

import org.jspecify.annotations.NullMarked;
