package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.Effect.PublisherAccepted;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The windows of all publisher ids, least recently used first. Only the committer uses it. */
final class Publishers {
    private final Map<String, PublisherWindow> windows = new LinkedHashMap<>();

    @Nullable
    PublisherWindow get(String publisherId) {
        return windows.get(publisherId);
    }

    void accept(PublisherAccepted accepted, long commitNo) {
        PublisherWindow window =
                Objects.requireNonNullElseGet(windows.remove(accepted.publisherId()), PublisherWindow::new);
        windows.put(accepted.publisherId(), window);
        if (commitNo > window.asOf) {
            window.accept(accepted.sequence());
        }
    }

    /** A window from a later checkpoint stays, because the id was used again [LOG.md L15]. */
    void forget(String publisherId, long commitNo) {
        windows.computeIfPresent(publisherId, (id, window) -> commitNo > window.asOf ? null : window);
    }

    /** Returns up to {@code max} of the ids that exceed the limit. */
    List<String> excess(long limit, int max) {
        return windows.keySet().stream()
                .limit(Math.max(0, Math.min(max, windows.size() - limit)))
                .toList();
    }

    /** Restores the order of use from the time at which each window was checkpointed. */
    void load(List<Map.Entry<String, PublisherWindow>> loaded) {
        loaded.stream()
                .sorted(Comparator.comparingLong(entry -> entry.getValue().asOf))
                .forEach(entry -> windows.put(entry.getKey(), entry.getValue()));
    }
}
