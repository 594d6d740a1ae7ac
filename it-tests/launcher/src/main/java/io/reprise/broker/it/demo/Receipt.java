package io.reprise.broker.it.demo;

import java.util.Locale;

/**
 * One committed delivery.
 *
 * @param run the id of the run that published it
 * @param number its position in the run, from 1
 * @param node the node whose bean received it; empty on a single server
 */
record Receipt(String queue, String run, int number, String topic, Earthquake event, String node) {
    Receipt(String queue, String run, int number, String topic, Earthquake event) {
        this(queue, run, number, topic, event, "");
    }

    String line() {
        return String.format(
                        Locale.ROOT,
                        "%-18s %4d  %-36s M %4.1f  %s",
                        queue,
                        number,
                        topic,
                        event.magnitude(),
                        event.place())
                + (node.isEmpty() ? "" : "  [" + node + "]");
    }
}
