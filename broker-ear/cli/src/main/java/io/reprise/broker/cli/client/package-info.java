/** Commands for the users of a broker: beans, clients, webhooks and their prepared transactions. */
@NullMarked
package io.reprise.broker.cli.client;

import org.jspecify.annotations.NullMarked;
