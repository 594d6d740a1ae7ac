package io.reprise.broker.it.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PathHintTest {
    @Test
    void windowsGetsACommandForEachOfItsShells() {
        assertThat(PathHint.of("Windows 11", "C:\\Pat O'Neil"))
                .contains("$env:Path += ';C:\\Pat O''Neil'", "set \"PATH=%PATH%;C:\\Pat O'Neil\"")
                .doesNotContain("export");
    }

    @Test
    void otherSystemsGetAnExportThatKeepsTheFoldersName() {
        assertThat(PathHint.of("Mac OS X", "/my $work")).endsWith("export PATH=\"$PATH:/my \\$work\"");
    }
}
