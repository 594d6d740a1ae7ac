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
        CheckedInDocument.named("object-settings.md")
                .assertContentEquals("""
                # Settings of ACL profiles, client usernames and other objects of a VPN

                Generated from `ObjectKind`; do not edit. The paths are under `config/msgVpns/{vpn}` in the [management
                API](management-api.md). See [Security](security.md) and [Webhooks](webhooks.md) for examples.

                """
                        + Arrays.stream(ObjectKind.values())
                                .map(ObjectKindTest::section)
                                .collect(Collectors.joining("\n")));
    }

    private static String section(ObjectKind kind) {
        String path = kind.parent()
                        .map(parent -> parent.collection() + "/{" + parent.nameAttribute() + "}/")
                        .orElse("")
                + kind.collection()
                + "/{"
                + (kind.syntaxAttribute().isEmpty() ? "" : kind.syntaxAttribute() + "},{")
                + kind.nameAttribute()
                + "}";
        String table = kind.attributes().all().isEmpty()
                ? "This object has no settings besides its name.\n"
                : SettingsTable.of(kind.attributes()).toString();
        return "## `" + path + "`\n\n" + table;
    }
}
