package io.reprise.broker.engine.cluster.link;

import io.reprise.broker.model.build.BuildInfo;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.forwarding.SinceLevel;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.spi.UpgradeSpi.Release;

/** Encodes a node's release at the end of its handshake packet. A node of format level 1 neither writes nor reads that far. */
@SinceLevel(2)
final class ReleaseCodec {

    /** The only release that speaks this protocol version without announcing itself. */
    static final Release UNANNOUNCED =
            new Release(new BuildInfo("0.1.0-SNAPSHOT", "unknown"), FormatLevel.ONE.number());

    private ReleaseCodec() {}

    static WireWriter append(WireWriter out, Release release) {
        return out.writeString(release.build().version())
                .writeString(release.build().commit())
                .writeVarInt(release.maxLevel());
    }

    static Release read(WireReader in) {
        return in.hasMore()
                ? new Release(new BuildInfo(in.readString(), in.readString()), in.readVarInt())
                : UNANNOUNCED;
    }
}
