package io.reprise.broker.it.cluster;

import io.reprise.broker.it.manual.PageShell;
import java.nio.file.Path;
import java.util.List;

/** The releases with which this code can share a cluster. The first call on a machine builds an EAR from the Git history. */
public final class PreviousRelease {
    private static final String RELEASE_1_3 = "f912b7884b50ac548320f2ea0f287420895bc681";

    private PreviousRelease() {}

    /** Returns the EAR of the last release. */
    public static Path ear(Path workFolder) throws InterruptedException {
        return build(workFolder, "");
    }

    /** Returns the EAR of the release whose own format level is {@code FormatLevel.PREVIOUS}. */
    public static Path earOfPreviousLevel(Path workFolder) throws InterruptedException {
        return build(workFolder, RELEASE_1_3);
    }

    private static Path build(Path workFolder, String commit) throws InterruptedException {
        List<String> output = new PageShell(workFolder)
                .withPrograms(Path.of("src/test/release"))
                .run("previous-ear.sh " + commit)
                .lines()
                .toList();
        return Path.of(output.get(output.size() - 1));
    }
}
