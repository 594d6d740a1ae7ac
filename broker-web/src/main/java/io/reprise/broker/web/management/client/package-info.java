/** Clients, their flows and rejected sends, and bean activations. */
@NullMarked
package io.reprise.broker.web.management.client;

import org.jspecify.annotations.NullMarked;
