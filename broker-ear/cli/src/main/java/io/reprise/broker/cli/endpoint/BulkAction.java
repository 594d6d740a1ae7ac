package io.reprise.broker.cli.endpoint;

import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.CommandFailure;
import jakarta.json.JsonObject;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs an action that removes many messages from an endpoint, and shows the shrinking backlog as progress. */
final class BulkAction {
    private static final long REFRESH_MILLIS = 300;

    private BulkAction() {}

    /** Returns the fields that select messages; all of them if {@code selector} is null. */
    static Map<String, String> selecting(@Nullable String selector) {
        return selector == null ? Map.of() : Map.of("selector", selector);
    }

    static JsonObject run(Session session, Endpoint endpoint, String action, Map<String, ?> selection) {
        Semp semp = session.semp();
        long total = backlog(semp, endpoint);
        var result = CompletableFuture.supplyAsync(() -> semp.action(endpoint.path() + "/" + action, selection));
        try {
            while (session.terminal().isInteractive() && !finishesSoon(result)) {
                session.terminal().progress(total - backlog(semp, endpoint), total, "of " + total + " messages");
            }
        } catch (CommandFailure failure) {
            session.terminal().note("Progress is unavailable: " + failure.getMessage());
        }
        try {
            return result.join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof CommandFailure failure ? failure : failed;
        }
    }

    private static boolean finishesSoon(CompletableFuture<?> result) {
        return result.handle((value, failure) -> true)
                .completeOnTimeout(false, REFRESH_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }

    private static long backlog(Semp semp, Endpoint endpoint) {
        return Endpoint.messagesIn(semp.monitor(endpoint.path()));
    }
}
