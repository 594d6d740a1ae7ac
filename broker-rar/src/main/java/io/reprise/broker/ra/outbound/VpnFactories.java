package io.reprise.broker.ra.outbound;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.management.VpnFactoryNames;
import io.reprise.broker.model.vpn.VpnName;
import jakarta.resource.Referenceable;
import java.io.Serial;
import java.io.Serializable;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.Reference;
import org.jspecify.annotations.Nullable;

/**
 * The JNDI context {@link VpnFactoryNames#CONTEXT}, which has a connection factory under each valid VPN name. A lookup does not ask
 * whether the VPN exists, because applications must deploy while the database is down. Using the factory does. Thread-safe.
 */
public final class VpnFactories extends LookupOnlyContext implements Referenceable, Serializable {
    @Serial
    private static final long serialVersionUID = 1L;

    private static final int MAX_CACHED = 1_000;

    private final transient Function<String, ManagedJmsConnectionFactory> create;

    /** A factory waits for its VPN to start only once, so a repeated lookup should find the same one. */
    private final transient Map<String, ManagedJmsConnectionFactory> cache = new ConcurrentHashMap<>();

    private @Nullable Reference reference;

    VpnFactories(Function<String, ManagedJmsConnectionFactory> create) {
        this.create = create;
    }

    @Override
    public Object lookup(String name) throws NamingException {
        if (cache.size() >= MAX_CACHED) {
            cache.clear();
        }
        try {
            return cache.computeIfAbsent(VpnName.of(name).text(), create);
        } catch (BrokerException invalid) {
            throw new NameNotFoundException(VpnFactoryNames.of(name) + ": " + invalid.getMessage());
        }
    }

    @Override
    public String getNameInNamespace() {
        return VpnFactoryNames.CONTEXT;
    }

    @Override
    public void setReference(Reference value) {
        reference = value;
    }

    @Override
    public @Nullable Reference getReference() {
        return reference;
    }
}
