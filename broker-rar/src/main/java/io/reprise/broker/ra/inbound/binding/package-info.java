/**
 * One attempt to bind a flow: it creates or updates the endpoint and its subscriptions, and requests a replay. One attempt of a bean runs at a
 * time, on the {@code WorkManager}, and may wait for the database.
 */
@NullMarked
package io.reprise.broker.ra.inbound.binding;

import org.jspecify.annotations.NullMarked;
