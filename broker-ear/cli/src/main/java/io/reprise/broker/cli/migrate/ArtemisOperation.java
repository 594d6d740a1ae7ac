package io.reprise.broker.cli.migrate;

import java.util.List;

/**
 * Operations and attributes of {@code jboss-cli.sh} that see only Artemis after the move.
 *
 * @param resource the type of resource in the messaging subsystem
 * @param names a {@code *} stands for any text
 * @param command what to run instead; empty if Reprise has no such operation
 */
record ArtemisOperation(String resource, List<String> names, String command) {
    static final List<ArtemisOperation> ALL = List.of(
            queue("*-count messages-added", "reprise queue show QUEUE"),
            queue("list-consumers* list-message-counter*", "reprise queue show QUEUE"),
            queue("list-messages* list-scheduled-* list-delivering-*", "reprise queue browse QUEUE"),
            queue("remove-message", "reprise message delete QUEUE ID"),
            queue("move-message*", "reprise message move QUEUE ID TO_QUEUE"),
            queue("expire-message*", "reprise message move QUEUE ID ExpiryQueue"),
            queue("send-message*-to-dead-letter-address", "reprise message dead-letter QUEUE ID"),
            queue("remove", "reprise queue delete QUEUE"),
            queue("change-message*-priority reset-message-counter", ""),
            of("jms-queue=DLQ", "move-message*", "reprise dead retry"),
            topic("list-*-subscriptions* count-* *-count messages-added", "reprise topic-endpoint list"),
            topic("list-messages-for-subscription*", "reprise topic-endpoint browse NAME"),
            topic("remove-messages", "reprise topic-endpoint purge NAME"),
            topic("drop-*-subscription* remove", "reprise topic-endpoint delete NAME"),
            server("list-connection* list-remote-addresses list-sessions*", "reprise client connections"),
            server("list-*consumers-as-json list-producers-info-as-json", "reprise client list"),
            server("close-*connections-for-*", "reprise client disconnect ID"),
            server("list-prepared-* list-heuristic-*", "reprise transaction list"),
            server("commit-prepared-transaction", "reprise transaction commit XID"),
            server("rollback-prepared-transaction", "reprise transaction rollback XID"),
            server("force-failover", "reprise nodes hand-over"),
            server("export-journal import-journal print-data reset-all-*", ""));

    private static ArtemisOperation queue(String names, String command) {
        return of("jms-queue", names, command);
    }

    private static ArtemisOperation topic(String names, String command) {
        return of("jms-topic", names, command);
    }

    private static ArtemisOperation server(String names, String command) {
        return of("server", names, command);
    }

    private static ArtemisOperation of(String resource, String names, String command) {
        return new ArtemisOperation(resource, List.of(names.split(" ", -1)), command);
    }
}
