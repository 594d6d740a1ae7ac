package io.reprise.broker.engine.cluster;

import io.reprise.broker.engine.cluster.codec.ValueCodec;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.forwarding.SinceLevel;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.spi.access.IdentityKind;
import io.reprise.broker.model.vpn.Caller;
import java.util.List;

/** Encodes a caller's identity, by which the node that owns the VPN checks access. The VPN is omitted: each {@link Link} has one. */
public final class CallerCodec {
    /** Precedes the aliases of the client that follows. */
    private static final int ALIASES = 2;

    private static final ValueCodec<List<String>> NAMES =
            ValueCodec.of(String.class).list();

    private CallerCodec() {}

    public static WireWriter write(WireWriter out, Caller caller) {
        ClientIdentity client = caller.client();
        if (client == null) {
            return out.writeByte(0);
        }
        if (!client.aliases().isEmpty()) {
            addAliases(out, client);
        }
        return out.writeByte(1)
                .writeString(client.username())
                .writeString(client.address())
                .writeByte(IdentityKind.of(client));
    }

    @SinceLevel(3)
    private static void addAliases(WireWriter out, ClientIdentity client) {
        NAMES.write(out.writeByte(ALIASES), client.aliases());
    }

    public static Caller read(WireReader in, Link link) {
        int tag = in.readByte();
        List<String> aliases = List.of();
        if (tag == ALIASES) {
            aliases = NAMES.read(in);
            tag = in.readByte();
        }
        if (tag == 0) {
            return Caller.management(link.vpnName());
        }
        return Caller.client(
                link.vpnName(), IdentityKind.identity(in.readString(), in.readString(), in.readByte(), aliases));
    }
}
