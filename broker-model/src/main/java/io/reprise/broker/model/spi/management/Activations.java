package io.reprise.broker.model.spi.management;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.StackFrames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The registry through which administrators manage the message-driven bean activations of all adapters on this server.
 * It is not part of a VPN's durable state. There is one per broker: {@code broker.shared(Activations.class,
 * Activations::new)}. Thread-safe; it holds no lock while calling an activation.
 */
public final class Activations {
    private static final int MAX_RUNNING = 200;
    private static final int MAX_FRAMES = 64;

    private final ConcurrentSkipListMap<String, ManagedActivation> byName = new ConcurrentSkipListMap<>();

    /** Registers an activation and returns its name, with a numeric suffix if {@code name} is already taken. */
    public String register(String name, ManagedActivation activation) {
        String uniqueName = name;
        for (int number = 2; byName.putIfAbsent(uniqueName, activation) != null; number++) {
            uniqueName = name + "." + number;
        }
        return uniqueName;
    }

    public void unregister(String registeredName) {
        byName.remove(registeredName);
    }

    /** Returns all activations, sorted by name. */
    public List<ActivationView> list() {
        return byName.entrySet().stream()
                .map(entry -> entry.getValue().view(entry.getKey()))
                .toList();
    }

    /** Returns the activations that are of an adapter's own type, sorted by name. */
    public <T> List<T> ofType(Class<T> type) {
        return byName.values().stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** Returns a VPN's longest-running deliveries on this server, whose name is {@code node}. */
    public List<RunningDelivery> running(String node, String vpnName, boolean withStacks) {
        List<Map.Entry<ActivationView, ManagedActivation.Call>> calls = new ArrayList<>();
        byName.forEach((name, activation) -> {
            ActivationView view = activation.view(name);
            if (view.vpnName().equals(vpnName)) {
                activation.calls().forEach(call -> calls.add(Map.entry(view, call)));
            }
        });
        return calls.stream()
                .sorted(Comparator.comparing(each -> each.getValue().age().negated()))
                .limit(MAX_RUNNING)
                .map(each -> describe(node, each.getKey(), each.getValue(), withStacks))
                .toList();
    }

    private static RunningDelivery describe(
            String node, ActivationView bean, ManagedActivation.Call call, boolean withStack) {
        String stack = withStack ? StackFrames.format(call.thread().getStackTrace(), MAX_FRAMES) : "";
        return new RunningDelivery(
                node,
                bean.name(),
                bean.kind(),
                bean.endpointName(),
                call.msgId(),
                call.age().toSeconds(),
                call.thread().getName(),
                stack);
    }

    public Optional<ActivationView> find(String name) {
        return Optional.ofNullable(byName.get(name)).map(activation -> activation.view(name));
    }

    /**
     * Pauses an activation until it is resumed. Deliveries in progress continue, prefetched messages are requeued
     * uncounted, and a standby consumer takes over.
     *
     * @throws BrokerException {@code NOT_FOUND}
     */
    public ActivationView pause(String name) {
        ManagedActivation activation = required(name);
        activation.pause();
        return activation.view(name);
    }

    /** Resumes an activation, regardless of why it was paused. Throws {@code NOT_FOUND} if there is none. */
    public ActivationView resume(String name) {
        ManagedActivation activation = required(name);
        activation.resume();
        return activation.view(name);
    }

    /** See {@link ManagedActivation#reconnect}. Throws {@code NOT_FOUND} if there is no such activation. */
    public void reconnect(String name) {
        required(name).reconnect();
    }

    private ManagedActivation required(String name) {
        ManagedActivation activation = byName.get(name);
        if (activation == null) {
            throw new BrokerException(ErrorCode.NOT_FOUND, "activation '" + name + "' does not exist");
        }
        return activation;
    }
}
