/**
 * Access control: computes a client's permissions from the VPN's configuration, and checks its actions against them.
 */
@NullMarked
package io.reprise.broker.engine.access;

import org.jspecify.annotations.NullMarked;
