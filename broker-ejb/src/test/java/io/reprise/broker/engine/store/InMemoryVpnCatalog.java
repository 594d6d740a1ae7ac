package io.reprise.broker.engine.store;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.settings.FirstVersion;
import io.reprise.broker.model.store.Vpn;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.VpnName;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** A catalog of {@link InMemoryVpnStore}s. Its content survives {@link #close}, as a database's does. Thread-safe. */
public final class InMemoryVpnCatalog implements VpnCatalog {
    private final Map<String, InMemoryVpnStore> stores = new TreeMap<>();
    private final InstantSource clock;
    private final InMemoryOwnerTable owners = new InMemoryOwnerTable(this);
    private final InMemoryLevelTable levels = new InMemoryLevelTable();
    private final InMemoryXaServerTable xaServers = new InMemoryXaServerTable();
    private final String identity = UUID.randomUUID().toString();
    private volatile PoolSize poolSize = new PoolSize(Integer.MAX_VALUE, false);

    public InMemoryVpnCatalog(InstantSource clock) {
        this.clock = clock;
        createVpn(VpnName.of(Broker.DEFAULT_VPN), VpnSettings.OPEN);
    }

    /** Returns the store of the VPN's current owner. */
    public synchronized InMemoryVpnStore store(String vpn) {
        InMemoryVpnStore store = stores.get(vpn);
        if (store == null || vpn(vpn).isEmpty()) {
            throw new BrokerException(ErrorCode.NOT_FOUND, "VPN '" + vpn + "' does not exist");
        }
        return store;
    }

    @Override
    public synchronized List<String> vpnNames() {
        return stores.keySet().stream().filter(name -> vpn(name).isPresent()).toList();
    }

    @Override
    public PoolSize poolSize() {
        return poolSize;
    }

    public void poolSize(PoolSize size) {
        poolSize = size;
    }

    @Override
    public long historyListLength() {
        return 0;
    }

    @Override
    public synchronized Optional<Vpn> vpn(String name) {
        return Optional.ofNullable(stores.get(name))
                .flatMap(store -> store.configuration(Vpn.class).stream().findFirst());
    }

    @Override
    public synchronized void createVpn(VpnName name, VpnSettings settings) {
        if (vpn(name.text()).isPresent()) {
            throw new BrokerException(ErrorCode.ALREADY_EXISTS, "VPN '" + name + "' already exists");
        }
        StoreRows rows = new StoreRows();
        rows.levels = levels;
        rows.configuration.put(
                Vpn.class,
                new Vpn(
                        name.text(),
                        rows.originBits,
                        clock.millis(),
                        0,
                        SettingsJson.write(settings),
                        FirstVersion.next()));
        stores.put(name.text(), new InMemoryVpnStore(name.text(), clock, rows));
    }

    @Override
    public synchronized void cleanUpDeletedVpn(String vpn) {
        if (vpn(vpn).isEmpty()) {
            stores.remove(vpn);
        }
    }

    @Override
    public synchronized InMemoryVpnStore openVpn(String vpn, String node) {
        InMemoryVpnStore owned = store(vpn).takeOver();
        stores.put(vpn, owned);
        return owned;
    }

    synchronized List<InMemoryVpnStore> stores() {
        return vpnNames().stream().map(stores::get).toList();
    }

    @Override
    public InMemoryOwnerTable owners() {
        return owners;
    }

    @Override
    public InMemoryLevelTable levels() {
        return levels;
    }

    @Override
    public InMemoryXaServerTable xaServers() {
        return xaServers;
    }

    @Override
    public String identity() {
        return identity;
    }

    @Override
    public void close() {}
}
