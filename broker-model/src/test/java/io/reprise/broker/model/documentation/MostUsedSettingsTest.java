package io.reprise.broker.model.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each page of settings opens with a table of tasks, which is written by hand, above the generated tables. */
class MostUsedSettingsTest {
    private static final Pattern NAME = Pattern.compile("`[\\w.]+(?=[`=])");

    @ParameterizedTest
    @ValueSource(strings = {"settings.md", "system-properties.md", "activation-properties.md"})
    void theFirstSectionNamesOnlySettingsOfThePage(String page) throws IOException {
        String[] sections = Files.readString(ManualLinksTest.ROOT.resolve("docs/reference/" + page))
                .split("\n## ", 3);
        List<String> names =
                NAME.matcher(sections[1]).results().map(name -> name.group()).toList();

        assertThat(sections[1]).startsWith("Most used");
        assertThat(names)
                .isNotEmpty()
                .allSatisfy(
                        name -> assertThat(sections[2]).containsPattern("(?m)^\\| " + Pattern.quote(name) + "[`=]"));
    }
}
