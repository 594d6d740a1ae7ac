package io.reprise.broker.model.documentation;

import static io.reprise.broker.model.documentation.ManualLinksTest.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.build.BuildInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the files that state the version without inheriting it from the root {@code pom.xml}. */
@NullMarked
class StatedVersionTest {
    private static final Pattern VERSION = Pattern.compile(
            "(?:<reprise\\.version>|<resourceadapter-version>|-DarchetypeVersion="
                    + "|<groupId>io\\.reprise\\.broker</groupId>\\s*<artifactId>[\\w-]+</artifactId>\\s*<version>)(\\d[\\w.-]*)");

    @ParameterizedTest
    @CsvSource({
        "docs, .md",
        "it-tests/examples, pom.xml",
        "it-tests/application-parent, pom.xml",
        "broker-ear/bom, pom.xml",
        "broker-rar/src/main/rar, ra.xml"
    })
    void filesStateTheVersionOfThisBuild(String folder, String suffix) throws IOException {
        List<String> stated = new ArrayList<>();
        for (Path file : ManualLinksTest.files(ROOT.resolve(folder), 2, suffix)) {
            VERSION.matcher(Files.readString(file)).results().forEach(match -> stated.add(match.group(1)));
        }

        assertThat(stated)
                .as("versions in %s, which .ci/set-version sets", folder)
                .containsOnly(BuildInfo.current().version());
    }
}
