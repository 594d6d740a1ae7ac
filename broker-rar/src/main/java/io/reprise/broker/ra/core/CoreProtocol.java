package io.reprise.broker.ra.core;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.ra.artemis.SecuritySettings;
import io.reprise.broker.ra.core.message.MessageIdAliases;
import io.reprise.broker.ra.core.message.TemporaryNames;
import io.reprise.broker.ra.wire.WireConnection;
import io.reprise.broker.ra.wire.WireContext;
import io.reprise.broker.ra.wire.WireHandler;
import io.reprise.broker.ra.wire.WireProtocol;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** What the core connections of one server share. Thread-safe. */
public final class CoreProtocol implements WireProtocol {
    final TemporaryNames temporaryNames = new TemporaryNames();
    final MessageIdAliases messageIds = new MessageIdAliases();

    /** The XA branches that are not prepared yet. A transaction manager may join one from several connections. */
    final Map<XaBranch.Key, XaBranch> branches = new ConcurrentHashMap<>();

    final Semaphore copiedChunks = new Semaphore(BodyCopy.MAX_CHUNKS);
    final Set<ClientIdentity> warnedSenders = ConcurrentHashMap.newKeySet();
    final Supplier<SecuritySettings> securitySettings;
    final Topology topology;

    /** @param securitySettings reads Artemis's current settings, and may block */
    public CoreProtocol(WireContext context, Supplier<SecuritySettings> securitySettings) {
        this.securitySettings = securitySettings;
        topology = new Topology(context);
        topology.start();
    }

    @Override
    public WireHandler accept(WireConnection wire) {
        CoreTransport transport = new CoreTransport(this, wire);
        wire.channel().pipeline().addLast(transport.reader(), transport);
        return transport;
    }

    @Override
    public void close() {
        topology.close();
    }
}
