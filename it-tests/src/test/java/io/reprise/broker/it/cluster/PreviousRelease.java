package io.reprise.broker.it.cluster;

import io.reprise.broker.it.manual.PageShell;
import java.nio.file.Path;
import java.util.List;

/** The release with which this code can share a cluster. */
public final class PreviousRelease {

    private PreviousRelease() {}

    /** Returns its EAR, which the first call on a machine builds from the Git history. */
    public static Path ear(Path workFolder) throws InterruptedException {
        List<String> output = new PageShell(workFolder)
                .withPrograms(Path.of("src/test/release"))
                .run("previous-ear.sh")
                .lines()
                .toList();
        return Path.of(output.get(output.size() - 1));
    }
}
