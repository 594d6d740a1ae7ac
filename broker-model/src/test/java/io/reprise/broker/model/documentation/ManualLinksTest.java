package io.reprise.broker.model.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that links in the documentation, and citations in the source code, lead somewhere. */
@NullMarked
class ManualLinksTest {
    static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    static final List<String> MODULES = List.of(
            "broker-model",
            "broker-ejb",
            "broker-rar",
            "broker-web",
            "broker-ear/cli",
            "it-tests",
            "it-tests/database",
            "it-tests/embedded",
            "it-tests/kit",
            "it-tests/launcher");

    @Test
    void everyLinkLeadsToAnExistingFileAndHeading() throws IOException {
        List<Path> pages = new ArrayList<>(files(ROOT, 1, ".md"));
        pages.addAll(files(ROOT.resolve("docs"), Integer.MAX_VALUE, ".md"));
        pages.addAll(files(ROOT.resolve("it-tests/examples"), 2, ".md"));

        assertThat(pages).contains(ROOT.resolve("README.md"));
        assertThat(pages.stream().flatMap(ManualLinksTest::brokenLinks)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"docs, docs", "docs/reference, docs", "docs/design, docs", "docs/adr, docs/adr"})
    void indexListsEveryPageOfItsDirectory(String directory, String indexDirectory) throws IOException {
        Path index = ROOT.resolve(indexDirectory).resolve("README.md");
        List<Path> unlisted = new ArrayList<>(files(ROOT.resolve(directory), 1, ".md"));

        unlisted.removeAll(new MarkdownPage(index).linkedFiles());
        unlisted.remove(index);

        assertThat(unlisted).as("pages missing from " + index).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"LOG.md, LOG\\.md (L\\d+), '**%s. '", "WILDFLY.md, WILDFLY\\.md (\\d+), '**%s. '"})
    void designNotesDefineWhatTheSourceCites(String page, String citation, String definition) throws IOException {
        String notes = Files.readString(ROOT.resolve("docs/design").resolve(page));

        assertThat(cited(Pattern.compile(citation)))
                .isNotEmpty()
                .filteredOn(number -> !notes.contains(definition.formatted(number)))
                .as("cited but missing from docs/design/" + page)
                .isEmpty();
    }

    @Test
    void theSourceCitesNoDocumentThatTheRepositoryLacks() throws IOException {
        assertThat(cited(Pattern.compile("\\b((?:[Ss]pec|STYLE) \\d)"))).isEmpty();
        assertThat(cited(Pattern.compile("\\b(docs/[\\w/-]+\\.md)")))
                .isNotEmpty()
                .allSatisfy(page -> assertThat(ROOT.resolve(page)).exists());
    }

    @Test
    void reportsMissingFilesAndHeadingsButIgnoresCode(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("other.md"), "# A VPN's `quota`\n\n## Limits\n\n## Limits\n");
        Path page = Files.writeString(directory.resolve("page.md"), """
                # Top
                [a](#top) [b](other.md#a-vpns-quota) [c](other.md#limits-1) `[d](code.md)`
                [e](missing.md) [f](other.md#top) [g](#limits)
                """);

        assertThat(new MarkdownPage(page).brokenLinks()).containsExactly("missing.md", "other.md#top", "#limits");
    }

    private static Stream<String> brokenLinks(Path page) {
        return new MarkdownPage(page).brokenLinks().stream().map(link -> ROOT.relativize(page) + ": " + link);
    }

    private static Set<String> cited(Pattern citation) throws IOException {
        Set<String> numbers = new TreeSet<>();
        for (String module : MODULES) {
            for (Path source : files(ROOT.resolve(module).resolve("src"), Integer.MAX_VALUE, ".java")) {
                citation.matcher(Files.readString(source)).results().forEach(match -> numbers.add(match.group(1)));
            }
        }
        return numbers;
    }

    static List<Path> files(Path directory, int depth, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(directory, depth)) {
            return files.filter(file -> file.toString().endsWith(suffix)).toList();
        }
    }
}
