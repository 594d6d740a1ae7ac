package io.reprise.broker.it.junit.agent;

import io.reprise.broker.it.junit.driver.Polling;
import io.reprise.broker.model.spi.management.ActivationState;
import io.reprise.broker.model.spi.management.ActivationView;
import io.reprise.broker.model.spi.management.Activations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The application's message-driven beans. An embedded broker has none. */
record Beans(Activations activations, IgnoredProperties ignoredProperties) {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration BIND_TIMEOUT = Duration.ofSeconds(30);

    /** Waits until the beans are consuming. One that is not may be waiting for a queue that a test creates, so that is no error. */
    void awaitStart() {
        Polling.until(
                START_TIMEOUT,
                () -> activations.list().stream().noneMatch(bean -> bean.state() == ActivationState.WAITING));
    }

    /** An activation's number changes when a recovery redeploys its application. */
    private static String lastingName(ActivationView bean) {
        return bean.name().replaceFirst("#[\\d.]+$", "") + " on " + bean.endpointName();
    }

    Set<String> running() {
        return activations.list().stream()
                .filter(bean -> bean.state() == ActivationState.RUNNING)
                .map(Beans::lastingName)
                .collect(Collectors.toSet());
    }

    /** Names each bean that receives nothing, with the reason, and the activation properties that WildFly ignored. */
    List<String> problems() {
        Stream<String> idle = activations.list().stream()
                .filter(bean -> bean.state() != ActivationState.RUNNING)
                .map(bean -> "The bean " + bean.name() + " is not consuming: " + bean.reason());
        return Stream.concat(idle, ignoredProperties.warnings().stream()).toList();
    }

    /** Reconnects those of the beans that have paused or lost their endpoint. */
    void reconnectStopped(Set<String> names) {
        Set<String> running = running();
        reconnect(names.stream().filter(name -> !running.contains(name)).collect(Collectors.toSet()));
    }

    /** Connects the beans anew, without waiting for their retry interval, and returns when they are consuming. */
    void reconnect(Set<String> names) {
        List<String> deployed = new ArrayList<>();
        for (ActivationView bean : activations.list()) {
            if (names.contains(lastingName(bean))) {
                deployed.add(lastingName(bean));
                activations.reconnect(bean.name());
            }
        }
        if (!Polling.until(BIND_TIMEOUT, () -> running().containsAll(deployed))) {
            throw new IllegalStateException("A message-driven bean did not reconnect: " + activations.list());
        }
    }
}
