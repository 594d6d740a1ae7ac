package io.reprise.broker.web.receive;

import io.reprise.broker.model.spi.ClusterSpi;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** In a cluster, a consumer's id ends with a dot and its node's name in base64url, so that any node can relay calls to it. */
final class ConsumerIds {
    private ConsumerIds() {}

    static ConsumerKey onLocalNode(ConsumerKey key, ClusterSpi cluster) {
        if (cluster.calls().isEmpty()) {
            return key;
        }
        String node = Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(cluster.localNode().getBytes(StandardCharsets.UTF_8));
        return new ConsumerKey(key.vpn(), key.kind(), key.endpoint(), key.id() + "." + node, key.user());
    }

    /** Returns the node that an id names; empty if it names none. */
    static Optional<String> node(String id) {
        int dot = id.indexOf('.');
        try {
            return dot < 0
                    ? Optional.empty()
                    : Optional.of(
                            new String(Base64.getUrlDecoder().decode(id.substring(dot + 1)), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }
}
