package io.reprise.broker.engine.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeType;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConfigurationChangesTest {
    private final ConfigurationChanges changes =
            new ConfigurationChanges(List.of("dead"), List.of("t"), "k = 1", "k", "user");

    @Test
    void everyAttributeTakesSeveralValidValues() {
        for (AttributeList table : ConfigurationChanges.tables()) {
            for (Attribute<?> attribute : table.all()) {
                assertThat(changes.of(attribute).stream()
                                .map(table.defaults()::with)
                                .distinct())
                        .as("%s of a %s", attribute, table.ofWhat())
                        .hasSizeGreaterThan(1);
            }
        }
    }

    @Test
    void newAttributeWithoutSamplesFails() {
        Attribute<Long> added = new AttributeList("queue").declare("added", new AttributeType.Whole(0, 9), "", 0L, "");

        assertThatThrownBy(() -> changes.of(added)).hasMessageContaining("samples of the attribute added");
    }
}
