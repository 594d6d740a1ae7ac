package io.reprise.broker.model.spi.access;

import io.reprise.broker.model.access.ClientIdentity;
import java.time.Instant;

/** The result of a login: the client's identity, which holds until {@code expiry} or until {@code watch} reports its withdrawal. */
public record Grant(ClientIdentity identity, Instant expiry, LoginWatch watch) {
    public static Grant unlimited(ClientIdentity identity) {
        return new Grant(identity, Instant.MAX, LoginWatch.NONE);
    }
}
