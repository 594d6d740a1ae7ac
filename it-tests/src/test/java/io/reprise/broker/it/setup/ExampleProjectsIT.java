package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.process.FileTree;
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

/** Builds the example projects outside the checkout, against the artifacts of this build. A failed build keeps its folder. */
@Tag("system")
class ExampleProjectsIT {
    private static final Path EXAMPLES = Path.of("examples").toAbsolutePath();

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

    @ParameterizedTest
    @MethodSource("examples")
    void exampleBuildsAndPassesItsTests(Path example) throws Exception {
        Path project = folder.resolve(example.getFileName());
        FileTree.copy(example, project);
        FileTree.delete(project.resolve("target"));

        try (LocalRepository repository = new LocalRepository(folder.resolve("repository"))) {
            String output = new PageShell(project)
                    .with(repository.environment())
                    .with(FASTER_STARTS)
                    .run(LocalRepository.MVN + "verify -Dwildfly.version=" + System.getProperty("version.wildfly"));

            assertThat(output)
                    .containsPattern("Tests run: [1-9]\\d*, Failures: 0, Errors: 0, Skipped: 0, .* in \\S+IT\\b");
        }
    }
}
