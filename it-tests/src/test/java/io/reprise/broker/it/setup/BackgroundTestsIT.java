package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.model.build.BuildInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Builds a module with a failing unit test. If the build's own Maven plugin lost that failure, no other test would notice. */
@Tag("system")
class BackgroundTestsIT {
    private static final String POM = """
            <project xmlns="http://maven.apache.org/POM/4.0.0">
              <modelVersion>4.0.0</modelVersion>
              <parent>
                <groupId>io.reprise.broker</groupId>
                <artifactId>reprise</artifactId>
                <version>%s</version>
                <relativePath/>
              </parent>
              <artifactId>failing</artifactId>
              <build>
                <plugins>
                  <plugin>
                    <groupId>io.reprise.broker</groupId>
                    <artifactId>reprise-maven-plugin</artifactId>
                    <executions>
                      <execution>
                        <goals><goal>await-tests</goal></goals>
                      </execution>
                    </executions>
                  </plugin>
                </plugins>
              </build>
            </project>
            """;

    private static final String TEST = """
            class FailingTest {
                @org.junit.jupiter.api.Test
                void fails() {
                    throw new AssertionError("planted failure");
                }
            }
            """;

    @ParameterizedTest
    @CsvSource({"'', await-tests", "-Dtest.background=false, test"})
    void failedUnitTestFailsTheBuild(String option, String failedGoal, @TempDir Path folder) throws Exception {
        writeModule(folder);

        try (LocalRepository repository = new LocalRepository(folder.resolve("repository"));
                PageShell.Running build = new PageShell(folder)
                        .with(repository.environment())
                        .start(LocalRepository.MVN + "-Dquick verify " + option)) {
            assertThat(build.process().waitFor()).as(build::output).isOne();
            assertThat(build.output())
                    .contains("FailingTest.fails:4 planted failure")
                    .containsPattern("Failed to execute goal \\S+:" + failedGoal + " ");
        }
    }

    private static void writeModule(Path folder) throws IOException {
        Files.writeString(
                folder.resolve("pom.xml"), POM.formatted(BuildInfo.current().version()));
        Path sources = Files.createDirectories(folder.resolve("src/test/java"));
        Files.writeString(sources.resolve("FailingTest.java"), TEST);
    }
}
