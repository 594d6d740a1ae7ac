package io.reprise.broker.it.cluster;

import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.release.Release;
import java.nio.file.Path;
import java.util.List;

/** The releases with which this code can share a cluster. The first call on a machine builds an EAR from the Git history. */
public final class PreviousRelease {
    private PreviousRelease() {}

    /** Returns the EAR of the last release. */
    public static Path ear(Path workFolder) throws InterruptedException {
        return build(workFolder, Release.last());
    }

    /** Returns the EAR of the release whose own format level is {@code FormatLevel.FIVE}. */
    public static Path earOfPreviousLevel(Path workFolder) throws InterruptedException {
        return build(workFolder, Release.named("1.3.0"));
    }

    private static Path build(Path workFolder, Release release) throws InterruptedException {
        List<String> output = new PageShell(workFolder)
                .withPrograms(Release.HOME)
                .run("previous-ear.sh " + release.commit())
                .lines()
                .toList();
        return Path.of(output.get(output.size() - 1));
    }
}
