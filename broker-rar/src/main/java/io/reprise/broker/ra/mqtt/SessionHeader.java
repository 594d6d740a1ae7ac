package io.reprise.broker.ra.mqtt;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.spi.access.IdentityKind;

/**
 * The main record of a session.
 *
 * @param owner the identity of the latest connection, under which the will is published
 * @param disconnectedMillis epoch milliseconds; 0 while connected, or if the broker crashed while the client was
 *     connected
 */
record SessionHeader(ClientIdentity owner, boolean version5, long expirySeconds, long disconnectedMillis) {
    boolean isConnected() {
        return disconnectedMillis == 0;
    }

    SessionHeader disconnectedAt(long millis) {
        return new SessionHeader(owner, version5, expirySeconds, millis);
    }

    long expiresMillis() {
        return disconnectedMillis + expirySeconds * 1000;
    }

    byte[] encode() {
        return new WireWriter(64)
                .writeString(owner.username())
                .writeString(owner.address())
                .writeByte(IdentityKind.of(owner))
                .writeByte(version5 ? 5 : 4)
                .writeVarLong(expirySeconds)
                .writeVarLong(disconnectedMillis)
                .toByteArray();
    }

    static SessionHeader decode(byte[] stored) {
        WireReader in = new WireReader(stored);
        return new SessionHeader(
                IdentityKind.identity(in.readString(), in.readString(), in.readByte()),
                in.readByte() == 5,
                in.readVarLong(),
                in.readVarLong());
    }
}
