package io.reprise.broker.cli.server;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.documentation.CheckedInDocument;
import io.reprise.broker.model.documentation.MarkdownTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the page on {@code reprise.properties} from the comments of the shipped file, and the defaults in the scripts. */
class SetupPropertiesDocumentTest {
    private static final Path SERVER = Path.of("../src/main/server");
    private static final Pattern KEY_WITH_COMMENT = Pattern.compile("(?m)((?:^# .*\\R)*)^#?(reprise[.a-zA-Z]+)=");

    /** The scripts use these in place of a default, to find out that a key is missing. */
    private static final Set<String> PLACEHOLDERS = Set.of("none", "unset", "DLQ");

    @Test
    void documentIsCurrent() throws IOException {
        String scripts = scripts();
        String sections = Stream.of(
                        Files.readString(SERVER.resolve("reprise.properties")).split("(?m)^## "))
                .skip(1)
                .map(group -> "\n## " + group.lines().findFirst().orElseThrow() + "\n\n" + table(group, scripts))
                .collect(joining());

        CheckedInDocument.named("reference/setup-properties.md").assertContentEquals("""
                # Keys of reprise.properties

                Generated from the archive's `reprise.properties` and its scripts; do not edit.

                The set-up scripts read this file when you [install by hand](../installation.md#install-by-hand), [set up a cluster](../cluster.md#set-up),
                [accept tokens with a fixed key](../logins.md#tokens-with-a-fixed-key) or [add a bridge](../migrating.md#keep-forwarding-with-a-bridge). Edit it in the
                unpacked archive, and then run a script there:

                    ./reprise configure offline/reprise-setup.cli

                A script copies the values into WildFly's configuration, so a later change of the file has no effect on the server. The running broker is configured
                by [system properties](system-properties.md).

                Write each `key=value` on one line, without a comment behind it. `reprise configure` refuses a misspelt key. A value may be an expression such as
                `${env.REPRISE_DB_PASSWORD}`, which [keeps a password out of the configuration](../hardening.md#the-database-password). The default applies if the
                file lacks the key.
                """ + sections);
    }

    private static MarkdownTable table(String group, String scripts) {
        MarkdownTable table = new MarkdownTable("Key", "Default", "Meaning");
        KEY_WITH_COMMENT.matcher(group).results().forEach(entry -> {
            String key = entry.group(2);
            String meaning =
                    entry.group(1).lines().map(line -> line.substring(2)).collect(joining(" "));
            assertThat(meaning).as("the comment above " + key).isNotBlank();
            table.row("`" + key + "`", defaultOf(key, scripts), meaning);
        });
        return table;
    }

    private static String defaultOf(String key, String scripts) {
        List<String> defaults = Pattern.compile("\\$\\{" + Pattern.quote(key) + ":([^}$]+)}")
                .matcher(scripts)
                .results()
                .map(expression -> expression.group(1))
                .filter(value -> !PLACEHOLDERS.contains(value))
                .distinct()
                .toList();
        assertThat(defaults).as("the scripts' defaults of " + key).hasSizeLessThan(2);
        return defaults.isEmpty() ? "" : "`" + defaults.get(0) + "`";
    }

    /** Includes the POM, which has the first line of the offline scripts. */
    private static String scripts() throws IOException {
        var text = new StringBuilder(Files.readString(Path.of("../pom.xml")));
        try (Stream<Path> files = Files.list(SERVER)) {
            for (Path script :
                    files.filter(file -> file.toString().endsWith(".cli")).toList()) {
                text.append(Files.readString(script));
            }
        }
        return text.toString();
    }
}
