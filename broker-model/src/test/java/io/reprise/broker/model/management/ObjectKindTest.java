package io.reprise.broker.model.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.documentation.CheckedInDocument;
import io.reprise.broker.model.object.ObjectKind;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ObjectKindTest {
    @Test
    void collectionNamesAreUniquePerParentAndKindNamesFitTheColumn() {
        assertThat(Arrays.stream(ObjectKind.values())
                        .map(kind -> kind.parent() + "/" + kind.collection())
                        .toList())
                .doesNotHaveDuplicates();
        assertThat(Arrays.stream(ObjectKind.values()).map(ObjectKind::name))
                .as("fit vpn_object.kind")
                .allMatch(name -> name.length() <= 32);
    }

    @Test
    void documentIsCurrent() {
        CheckedInDocument.named("reference/settings.md")
                .assertSectionEquals(
                        "Access rules and webhooks",
                        Arrays.stream(ObjectKind.values())
                                .filter(kind -> !kind.attributes().all().isEmpty())
                                .map(ObjectKindTest::section)
                                .collect(Collectors.joining("\n")));
    }

    private static String section(ObjectKind kind) {
        return "### `" + kind.collection() + "`\n\n" + SettingsTable.of(kind.attributes());
    }
}
