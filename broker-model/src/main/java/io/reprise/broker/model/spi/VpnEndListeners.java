package io.reprise.broker.model.spi;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Notifies connections, including idle ones, that their VPN is gone for good: the broker has stopped or the VPN was deleted. Obtained
 * from {@link BrokerSpi#shared}. Thread-safe.
 */
public final class VpnEndListeners {
    private final Map<Consumer<BrokerException>, String> vpnByListener = new ConcurrentHashMap<>();
    private volatile boolean stopped;

    /** Adds a listener, which runs at most once and must not block or throw. The result removes it. */
    public Runnable add(String vpnName, Consumer<BrokerException> listener) {
        vpnByListener.put(listener, vpnName);
        return () -> vpnByListener.remove(listener);
    }

    public boolean hasBrokerStopped() {
        return stopped;
    }

    public void brokerStopped() {
        stopped = true;
        notifyListeners(any -> true, "The broker has stopped");
    }

    public void vpnDeleted(String vpnName) {
        notifyListeners(vpnName::equals, "VPN '" + vpnName + "' was deleted");
    }

    private void notifyListeners(Predicate<String> affected, String reason) {
        vpnByListener.forEach((listener, vpnName) -> {
            if (affected.test(vpnName) && vpnByListener.remove(listener, vpnName)) {
                listener.accept(new BrokerException(ErrorCode.VPN_DOWN, reason));
            }
        });
    }
}
