package io.reprise.broker.it.release;

import io.reprise.broker.engine.store.UpgradePolicy;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/** Writes the baselines that a release lacks. {@code record.sh} runs it with the release's classes on the class path. */
final class Recorder {
    private Recorder() {}

    /** The argument is the release's folder. */
    public static void main(String[] args) throws IOException, SQLException {
        for (Baseline baseline : Baseline.values()) {
            if (!baseline.exists(args[0])) {
                baseline.write(args[0], describe(baseline, args[0]));
            }
        }
    }

    private static List<String> describe(Baseline baseline, String release) throws IOException, SQLException {
        return switch (baseline) {
            case DATABASE -> SampleData.dump(UpgradePolicy.AUTOMATIC);
            case HELD_DATABASE -> SampleData.dump(UpgradePolicy.HOLD);
            case SETTINGS -> {
                try (SampleBroker broker = SampleBroker.on(Baseline.DATABASE.lines(release), UpgradePolicy.AUTOMATIC)) {
                    yield StoredSettings.describe(broker.broker());
                }
            }
        };
    }
}
