package io.reprise.broker.it.cluster;

import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.release.Release;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The last release's own build. The first call on a machine builds it from the Git history. */
public final class PreviousRelease {
    private PreviousRelease() {}

    /** Adds what that release needs for a queue that accepts and delivers messages. */
    public static Map<String, Object> openQueue(Map<String, Object> attributes) {
        Map<String, Object> open = new HashMap<>(Map.of("ingressEnabled", true, "egressEnabled", true));
        open.putAll(attributes);
        return open;
    }

    public static Path ear(Path workFolder) throws InterruptedException {
        List<String> output = new PageShell(workFolder)
                .withPrograms(Release.HOME)
                .run("previous-ear.sh")
                .lines()
                .toList();
        return Path.of(output.get(output.size() - 1));
    }

    /** Returns the distribution archive. */
    public static Path archive(Path workFolder) throws InterruptedException {
        return ear(workFolder).resolveSibling("reprise-" + Release.last().name() + ".zip");
    }
}
