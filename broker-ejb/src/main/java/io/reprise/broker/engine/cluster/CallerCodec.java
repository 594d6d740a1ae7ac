package io.reprise.broker.engine.cluster;

import io.reprise.broker.engine.cluster.codec.ValueCodec;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.spi.access.IdentityKind;
import io.reprise.broker.model.vpn.Caller;
import java.util.List;

/** Encodes a caller's identity, by which the node that owns the VPN checks access. The VPN is omitted: each {@link Link} has one. */
public final class CallerCodec {
    private static final ValueCodec<List<String>> NAMES =
            ValueCodec.of(String.class).list();

    private CallerCodec() {}

    public static WireWriter write(WireWriter out, Caller caller) {
        ClientIdentity client = caller.client();
        if (client == null) {
            return out.writeByte(0);
        }
        return NAMES.write(out.writeByte(1), client.aliases())
                .writeString(client.username())
                .writeString(client.address())
                .writeByte(IdentityKind.of(client));
    }

    public static Caller read(WireReader in, Link link) {
        if (in.readByte() == 0) {
            return Caller.management(link.vpnName());
        }
        List<String> aliases = NAMES.read(in);
        return Caller.client(
                link.vpnName(), IdentityKind.identity(in.readString(), in.readString(), in.readByte(), aliases));
    }
}
