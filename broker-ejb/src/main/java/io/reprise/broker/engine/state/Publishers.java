package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.Effect.PublisherAccepted;
import io.reprise.broker.engine.log.PublisherName;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The {@link PublisherWindow} of each publisher id, least recently used first. Used only by the commit thread. */
final class Publishers {
    private final Map<String, PublisherWindow> windows = new LinkedHashMap<>();

    /** The latest one-phase commit of each {@code CommitTicket} series (channel). These have their own limit. */
    private final Map<String, PublisherWindow> channels = new LinkedHashMap<>();

    /** The latest resolved sequence of each slot. These are never evicted; the number of slots is bounded. */
    private final Map<String, PublisherWindow> slots = new HashMap<>();

    private Map<String, PublisherWindow> tableOf(String publisherId) {
        if (PublisherName.isSlot(publisherId)) {
            return slots;
        }
        return PublisherName.isTicketSeries(publisherId) ? channels : windows;
    }

    @Nullable
    PublisherWindow get(String publisherId) {
        return tableOf(publisherId).get(publisherId);
    }

    void accept(PublisherAccepted accepted, long commitNo) {
        Map<String, PublisherWindow> table = tableOf(accepted.publisherId());
        PublisherWindow window =
                Objects.requireNonNullElseGet(table.remove(accepted.publisherId()), PublisherWindow::new);
        table.put(accepted.publisherId(), window);
        if (commitNo > window.asOf) {
            window.accept(accepted.sequence());
        }
    }

    /** Removes a window, unless a later checkpoint shows that the id was used again [LOG.md L15]. */
    void forget(String publisherId, long commitNo) {
        tableOf(publisherId).computeIfPresent(publisherId, (id, window) -> commitNo > window.asOf ? null : window);
    }

    /** Returns up to {@code max} of the ids that exceed the limit. */
    List<String> excess(long limit, int max) {
        return excess(windows, limit, max);
    }

    List<String> excessChannels(long limit, int max) {
        return excess(channels, limit, max);
    }

    private static List<String> excess(Map<String, PublisherWindow> table, long limit, int max) {
        return table.keySet().stream()
                .limit(Math.max(0, Math.min(max, table.size() - limit)))
                .toList();
    }

    /** Restores the order of use from the time at which each window was checkpointed. */
    void load(List<Map.Entry<String, PublisherWindow>> loaded) {
        loaded.stream()
                .sorted(Comparator.comparingLong(entry -> entry.getValue().asOf))
                .forEach(entry -> tableOf(entry.getKey()).put(entry.getKey(), entry.getValue()));
    }
}
