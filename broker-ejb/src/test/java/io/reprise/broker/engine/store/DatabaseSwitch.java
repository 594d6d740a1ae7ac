package io.reprise.broker.engine.store;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Set;

/** One node's connection to an in-memory catalog, which a test can cut. Stores that are already open are not affected. */
public final class DatabaseSwitch {
    private volatile boolean cut;

    public void cut(boolean value) {
        cut = value;
    }

    public VpnCatalog wrap(VpnCatalog catalog) {
        return guard(VpnCatalog.class, catalog);
    }

    private <T> T guard(Class<T> type, Object target) {
        Set<String> offline = Set.of(
                "owners",
                "levels",
                "xaServers",
                "ownerSilence",
                "requiresHeartbeat",
                "poolSize",
                "restoreDetector",
                "close");
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (cut && !offline.contains(method.getName())) {
                        throw new StoreUnavailableException("The database is cut off", new IOException("cut"));
                    }
                    try {
                        Object result = method.invoke(target, arguments);
                        return result instanceof OwnerTable ? guard(OwnerTable.class, result) : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }
}
