/** Runs management calls at the owner of their VPN. */
@NullMarked
package io.reprise.broker.engine.cluster.management;

import org.jspecify.annotations.NullMarked;
