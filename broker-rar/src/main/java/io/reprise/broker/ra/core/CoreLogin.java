package io.reprise.broker.ra.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.ra.artemis.Rights;
import io.reprise.broker.ra.artemis.SecuritySettings;
import io.reprise.broker.ra.wire.WireClient;
import io.reprise.broker.ra.wire.WireConnection;
import java.security.MessageDigest;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.CreateSessionMessage;

/** Logs a connection in with the credentials of its first session. A user who is not a client of the broker may get in by Artemis's rules. */
final class CoreLogin {
    private final WireConnection wire;
    private final Supplier<SecuritySettings> securitySettings;
    private volatile Rights rights = Rights.ALL;
    private byte[] credentials = {};

    CoreLogin(WireConnection wire, Supplier<SecuritySettings> securitySettings) {
        this.wire = wire;
        this.securitySettings = securitySettings;
    }

    void run(CreateSessionMessage request, BiConsumer<WireClient, Rights> admitted, Consumer<BrokerException> refused) {
        rights = Rights.ALL;
        credentials = credentials(request);
        wire.login(
                request.getUsername(),
                request.getPassword(),
                roles -> {
                    rights = securitySettings.get().rightsOf(roles);
                    return !rights.isEmpty();
                },
                client -> admitted.accept(client, rights),
                refused);
    }

    boolean hasSameCredentials(CreateSessionMessage request) {
        return MessageDigest.isEqual(credentials, credentials(request));
    }

    private static byte[] credentials(CreateSessionMessage request) {
        return (request.getUsername() + '\0' + request.getPassword()).getBytes(UTF_8);
    }
}
