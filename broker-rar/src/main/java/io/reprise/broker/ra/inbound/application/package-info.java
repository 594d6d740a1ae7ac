/**
 * Lists a server's applications for a recovery, and stops and starts them [ADR 54]. Called by the engine's background tasks and by
 * management requests, never by a delivery.
 */
@NullMarked
package io.reprise.broker.ra.inbound.application;

import org.jspecify.annotations.NullMarked;
