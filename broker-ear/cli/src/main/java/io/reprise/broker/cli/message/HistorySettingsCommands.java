package io.reprise.broker.cli.message;

import io.reprise.broker.cli.argument.Megabytes;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.definition.Losses;
import io.reprise.broker.cli.terminal.Fields;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "history", description = "Turn the VPN's message history on or off. 'message history' reads it.")
public record HistorySettingsCommands(Session session) {
    private static final String QUOTA = "maxMsgHistoryUsage";
    private static final String LIFETIME = "msgHistoryExpireTime";
    private static final long DEFAULT_QUOTA_MB = 100;

    @Command(description = "Show whether the history is recorded, and its limits.")
    void show() {
        print(session.semp().config(""));
    }

    @Command(aliases = "on", description = "Record what happens to each message from now on, or change the limits.")
    void enable(
            @Option(
                            names = "--quota",
                            paramLabel = "SIZE",
                            converter = Megabytes.class,
                            description = "Default: the current quota, or " + DEFAULT_QUOTA_MB + "MB.")
                    @Nullable
                    Integer quotaMegabytes,
            @Option(names = "--keep", paramLabel = "DURATION", description = "How long events are kept, such as 7d.")
                    @Nullable
                    Duration lifetime) {
        JsonObject before = session.semp().config("");
        long current = Fields.number(before, QUOTA);
        long quota = quotaMegabytes != null ? quotaMegabytes : current == 0 ? DEFAULT_QUOTA_MB : current;
        change(before, quota, lifetime == null ? Fields.number(before, LIFETIME) : lifetime.toSeconds());
    }

    @Command(aliases = "off", description = "Stop recording, and delete the history.")
    void disable() {
        JsonObject before = session.semp().config("");
        change(before, 0, Fields.number(before, LIFETIME));
    }

    /** Asks even if no loss was counted, because not every broker can count. */
    private void change(JsonObject before, long quotaMegabytes, long lifetimeSeconds) {
        Map<String, Object> settings = Map.of(QUOTA, quotaMegabytes, LIFETIME, lifetimeSeconds);
        long current = Fields.number(before, QUOTA);
        if (current > 0 && (quotaMegabytes < current || lifetimeSeconds < Fields.number(before, LIFETIME))) {
            List<String> losses = Losses.plan(session, settings, false);
            session.confirm(
                    losses.isEmpty() ? "Any history beyond the new limits is deleted." : String.join(" ", losses));
        }
        print(session.semp().change("", settings));
    }

    private void print(JsonObject vpn) {
        long quota = Fields.number(vpn, QUOTA);
        long seconds = Fields.number(vpn, LIFETIME);
        String lifetime = Duration.ofSeconds(seconds).toString().substring(2).toLowerCase(Locale.ROOT);
        session.print(
                Fields.object(Map.of(QUOTA, quota, LIFETIME, seconds)),
                "The message history of VPN '" + session.vpn() + "' is "
                        + (quota == 0 ? "off." : "on: up to " + quota + " MB, for " + lifetime + "."));
    }
}
