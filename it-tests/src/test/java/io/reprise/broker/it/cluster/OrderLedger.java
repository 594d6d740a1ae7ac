package io.reprise.broker.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The orders whose sends were confirmed. An order is the name of its sender and a rising number.
 *
 * @param confirmed thread-safe
 */
record OrderLedger(Set<String> confirmed) {

    private static final AtomicInteger SENDERS = new AtomicInteger();

    /** Returns the orders of a new sender. */
    static Supplier<String> series(String protocol) {
        String sender = protocol + SENDERS.incrementAndGet();
        AtomicInteger number = new AtomicInteger();
        return () -> "%s-%06d".formatted(sender, number.incrementAndGet());
    }

    void assertEachOnce(String consumer, List<String> received) {
        Set<String> seen = new HashSet<>();
        assertThat(received.stream().filter(order -> !seen.add(order)).toList())
                .as("orders that %s got twice", consumer)
                .isEmpty();
        assertThat(confirmed.stream().filter(order -> !seen.contains(order)))
                .as("orders that %s missed", consumer)
                .isEmpty();
    }

    void assertEachOnceInOrder(String consumer, List<String> received) {
        assertEachOnce(consumer, received);
        received.stream()
                .collect(Collectors.groupingBy(order -> order.substring(0, order.indexOf('-'))))
                .forEach((sender, orders) -> assertThat(orders)
                        .as("the orders of %s at %s", sender, consumer)
                        .isSorted());
    }
}
