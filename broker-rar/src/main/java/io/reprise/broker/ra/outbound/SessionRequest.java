package io.reprise.broker.ra.outbound;

import io.reprise.broker.ra.environment.Login;
import jakarta.resource.spi.ConnectionRequestInfo;

/** A request for a pooled connection, with the credentials that the application supplied, if any. */
record SessionRequest(String vpnName, Login login) implements ConnectionRequestInfo {}
