package io.reprise.broker.it.release;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.reprise.broker.engine.store.UpgradePolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;

/** Writes the baselines that a release lacks. {@code record.sh} runs it with the release's classes on the class path. */
final class Recorder {
    private Recorder() {}

    /** The arguments are the release's name and its checkout. */
    public static void main(String[] args) throws IOException, SQLException, ReflectiveOperationException {
        for (Baseline baseline : Baseline.values()) {
            if (!baseline.exists(args[0])) {
                baseline.write(args[0], describe(baseline, Path.of(args[1])));
            }
        }
    }

    private static Collection<String> describe(Baseline baseline, Path checkout)
            throws IOException, SQLException, ReflectiveOperationException {
        return switch (baseline) {
            case DATABASE -> SampleData.dump(UpgradePolicy.AUTOMATIC);
            case HELD_DATABASE -> SampleData.dump(UpgradePolicy.HOLD);
            case HTTP_API ->
                HttpApi.describe(new ObjectMapper()
                        .readTree(checkout.resolve("docs/openapi.json").toFile()));
            case JAVA_API -> JavaApi.describe();
            case SETTINGS -> SettingTables.describe(checkout);
            case NAMES -> names(checkout, SourceNames.documented(checkout));
        };
    }

    /** Returns the lines of {@link Baseline#NAMES} for a checkout that has been built. */
    static Set<String> names(Path checkout, Set<String> literals) throws IOException, ReflectiveOperationException {
        Set<String> lines = new TreeSet<>(literals);
        lines.addAll(BrokerNames.describe());
        lines.addAll(SourceNames.ofServerSetup(checkout));
        // The first release has no command line.
        Path jar = checkout.resolve("broker-ear/target/server/reprise-cli.jar");
        if (Files.exists(jar)) {
            lines.addAll(CommandNames.describe(jar));
        }
        return lines;
    }
}
