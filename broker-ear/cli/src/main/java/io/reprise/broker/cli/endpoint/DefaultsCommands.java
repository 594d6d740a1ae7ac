package io.reprise.broker.cli.endpoint;

import io.reprise.broker.cli.argument.Count;
import io.reprise.broker.cli.argument.Durations;
import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.RetryDefaults;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.work.ExponentialBackoff;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "defaults",
        description = "Show or set how new endpoints retry failed messages, or give old ones the present defaults.")
public record DefaultsCommands(Session session) {

    @Command(description = "Show the retry defaults.")
    void show() {
        print(current());
    }

    @Command(description = "Set the retry defaults. An endpoint's own settings come first.")
    void set(
            @Option(
                            names = "--production",
                            description = "Retry with growing delays for two hours. The other options adjust that.")
                    boolean production,
            @Option(
                            names = "--max-deliveries",
                            paramLabel = "N",
                            converter = Count.class,
                            description = "The deliveries before a message is dead-lettered.")
                    @Nullable
                    Integer deliveries,
            @Option(
                            names = "--first-delay",
                            paramLabel = "DURATION",
                            description = "The delay after the first failure, which then doubles.")
                    @Nullable
                    Duration firstDelay,
            @Option(names = "--max-delay", paramLabel = "DURATION", description = "The longest delay.") @Nullable
                    Duration maxDelay,
            @Option(
                            names = "--existing",
                            description = "Also change the existing endpoints that have no redelivery delay.")
                    boolean existing) {
        if (!production && !existing && deliveries == null && firstDelay == null && maxDelay == null) {
            throw ExitCode.USAGE.failure("Give --production, or the values to set. See 'reprise defaults set --help'.");
        }
        RetryDefaults base = production ? RetryDefaults.PRODUCTION : current();
        RetryDefaults wanted = new RetryDefaults(
                deliveries == null ? base.maxRedelivery() : deliveries,
                Objects.requireNonNullElse(firstDelay, base.firstDelay()),
                Objects.requireNonNullElse(maxDelay, base.maxDelay()));
        print(store(wanted));
        List<MissingDefaults> missing = MissingDefaults.find(session.semp(), wanted);
        if (existing) {
            for (MissingDefaults each : missing) {
                each.apply(session.semp());
                session.terminal().note("Changed " + each.describe());
            }
        } else if (!missing.isEmpty()) {
            session.terminal()
                    .note("Existing endpoints without these defaults: " + missing.size()
                            + ". Add --existing to change them too.");
        }
    }

    @Command(description = "Remove the retry defaults. Existing endpoints keep their settings.")
    void clear() {
        print(store(RetryDefaults.NONE));
    }

    @Command(
            description =
                    "Give the endpoints from a release 1.x the present defaults, in every VPN unless one is named. Values that somebody has set stay.")
    void upgrade(@Option(names = "--dry-run", description = "Only list the changes.") boolean dryRun) {
        List<FormerDefaults> outdated = session.visibleVpns().stream()
                .flatMap(vpn -> FormerDefaults.find(new Semp(session.http(), vpn)).stream())
                .toList();
        for (FormerDefaults each : outdated) {
            if (!dryRun) {
                each.replace();
            }
            session.print(each.toJson(), (dryRun ? "Would change " : "Changed ") + each.describe());
        }
        session.terminal().note("Endpoints " + (dryRun ? "to change: " : "changed: ") + outdated.size() + ".");
    }

    private RetryDefaults current() {
        return read(session.semp().config(""));
    }

    private RetryDefaults store(RetryDefaults defaults) {
        return read(session.semp().change("", defaults.vpnAttributes()));
    }

    public static RetryDefaults read(JsonObject vpn) {
        Map<String, Object> values = new HashMap<>(RetryDefaults.NONE.vpnAttributes());
        values.replaceAll((name, none) -> Fields.number(vpn, name));
        return RetryDefaults.of(VpnSettings.DEFAULTS.with(values));
    }

    private void print(RetryDefaults defaults) {
        session.print(
                Fields.object(new TreeMap<>(defaults.vpnAttributes())),
                defaults.equals(RetryDefaults.NONE)
                        ? "VPN '" + session.vpn() + "' has no retry defaults."
                        : "New endpoints of VPN '" + session.vpn() + "' "
                                + describe(defaults.initialSettings(EndpointKind.QUEUE, "")) + ".");
    }

    private static String describe(EndpointSettings settings) {
        int limit = settings.maxRedelivery();
        String deliveries = limit == 0 ? "keep their built-in limit" : "deliver a message up to " + limit + " times";
        if (!settings.redeliveryDelayEnabled()) {
            return deliveries + ", without a delay";
        }
        long maxMillis = settings.redeliveryDelayMaxInterval().toMillis();
        var backoff = new ExponentialBackoff(
                settings.redeliveryDelayInitialInterval().toMillis(),
                settings.redeliveryDelayMultiplierPercent() / 100.0,
                maxMillis);
        return deliveries
                + (limit == 0
                        ? ""
                        : " in "
                                + format(LongStream.range(1, limit)
                                        .map(backoff::millisAfter)
                                        .sum())) + ", with delays from " + format(backoff.millisAfter(1)) + " to "
                + format(maxMillis);
    }

    private static String format(long millis) {
        return millis % 1_000 == 0 || millis > 60_000 ? Durations.format(millis / 1_000) : millis + "ms";
    }
}
