package io.reprise.broker.ra.mqtt;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.spi.access.IdentityKind;
import java.util.ArrayList;
import java.util.List;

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

    SessionHeader expiringAtOnce() {
        return new SessionHeader(owner, version5, 0, disconnectedMillis);
    }

    long expiresMillis() {
        return disconnectedMillis + expirySeconds * 1000;
    }

    byte[] encode() {
        WireWriter out = new WireWriter(64)
                .writeString(owner.username())
                .writeString(owner.address())
                .writeByte(IdentityKind.of(owner))
                .writeByte(version5 ? 5 : 4)
                .writeVarLong(expirySeconds)
                .writeVarLong(disconnectedMillis);
        owner.aliases().forEach(out::writeString);
        return out.toByteArray();
    }

    static SessionHeader decode(byte[] stored) {
        WireReader in = new WireReader(stored);
        String username = in.readString();
        String address = in.readString();
        int kind = in.readByte();
        boolean version5 = in.readByte() == 5;
        long expirySeconds = in.readVarLong();
        long disconnectedMillis = in.readVarLong();
        List<String> aliases = new ArrayList<>();
        while (in.hasMore()) {
            aliases.add(in.readString());
        }
        return new SessionHeader(
                IdentityKind.identity(username, address, kind, aliases), version5, expirySeconds, disconnectedMillis);
    }
}
