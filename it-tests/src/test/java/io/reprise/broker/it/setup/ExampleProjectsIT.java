package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.process.FileTree;
import io.reprise.broker.it.release.Release;
import io.reprise.broker.model.build.BuildInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Builds the example projects, and those of the last release, outside the checkout, against the artifacts of this build. A failed build keeps its folder. */
@Tag("system")
class ExampleProjectsIT {
    private static final Path EXAMPLES = Path.of("examples").toAbsolutePath();
    private static final String GIT = "git -C '" + Path.of("..").toAbsolutePath() + "' ";
    private static final String RELEASED = Release.last().commit() + ":it-tests/examples";

    /** Reaches the JVMs that Galleon and the examples start themselves. */
    static final Map<String, String> FASTER_STARTS =
            Map.of("JAVA_TOOL_OPTIONS", System.getProperty("test.server.jit.args", ""));

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder = Path.of("");

    static List<Path> examples() throws IOException {
        try (Stream<Path> projects = Files.list(EXAMPLES)) {
            return projects.filter(Files::isDirectory).sorted().toList();
        }
    }

    static Stream<String> releasedExamples() throws InterruptedException {
        return new PageShell(Path.of("target"))
                .run(GIT + "ls-tree -d --name-only " + RELEASED)
                .lines();
    }

    @ParameterizedTest
    @MethodSource("examples")
    void exampleBuildsAndPassesItsTests(Path example) throws Exception {
        Path project = folder.resolve(example.getFileName());
        FileTree.copy(example, project);
        FileTree.delete(project.resolve("target"));

        assertVerifies(project);
    }

    @ParameterizedTest
    @MethodSource("releasedExamples")
    void exampleOfTheLastReleasePassesUnchanged(String name) throws Exception {
        new PageShell(folder).run(GIT + "archive --prefix=" + name + "/ " + RELEASED + "/" + name + " | tar -x");

        assertVerifies(folder.resolve(name));
    }

    private void assertVerifies(Path project) throws Exception {
        String command = LocalRepository.MVN + "verify -Dreprise.version="
                + BuildInfo.current().version() + " -Dwildfly.version=" + System.getProperty("version.wildfly");
        try (LocalRepository repository = new LocalRepository(folder.resolve("repository"))) {
            String output = new PageShell(project)
                    .with(repository.environment())
                    .with(FASTER_STARTS)
                    .run(command);

            assertThat(output)
                    .containsPattern("Tests run: [1-9]\\d*, Failures: 0, Errors: 0, Skipped: 0, .* in \\S+IT\\b");
        }
    }
}
