package io.reprise.broker.engine.cluster.link;

import io.reprise.broker.model.build.BuildInfo;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.spi.UpgradeSpi.Release;

/** Encodes a node's release at the end of its handshake packet. */
final class ReleaseCodec {

    private ReleaseCodec() {}

    static WireWriter append(WireWriter out, Release release) {
        return out.writeString(release.build().version())
                .writeString(release.build().commit())
                .writeVarInt(release.maxLevel());
    }

    static Release read(WireReader in) {
        return new Release(new BuildInfo(in.readString(), in.readString()), in.readVarInt());
    }
}
