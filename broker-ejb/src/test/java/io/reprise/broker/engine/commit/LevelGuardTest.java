package io.reprise.broker.engine.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.store.SettingsJson;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.forwarding.SinceLevel;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeType;
import io.reprise.broker.model.settings.AttributeValues;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LevelGuardTest {

    enum Cause {
        RELEASED,
        @SinceLevel(7)
        ADDED
    }

    @SinceLevel(7)
    record Added() {}

    record Extended(
            Cause cause, List<Object> parts, @SinceLevel(7) long extra) {}

    @Test
    void findsANewRecordComponentOrConstantAtAnyDepth() {
        new LevelGuard(FormatLevel.SIX).check(new Extended(Cause.RELEASED, List.of("text"), 0));

        for (Object part : List.of(new Added(), Optional.of(Cause.ADDED), new Extended(Cause.RELEASED, List.of(), 1))) {
            Extended whole = new Extended(Cause.RELEASED, List.of(part), 0);
            assertThatThrownBy(() -> new LevelGuard(FormatLevel.SIX).check(whole))
                    .hasMessageContaining("reprise upgrade finalize");
            new LevelGuard(FormatLevel.LATEST).check(whole);
        }
    }

    @Test
    void aNewAttributeIsStoredOnlyWhenSetAndNeedsItsLevelThen() {
        AttributeList list = new AttributeList("queue");
        list.declare("released", new AttributeType.Flag(), "", false, "");
        Attribute<Boolean> added =
                list.declare("added", new AttributeType.Flag(), "", false, "").since(FormatLevel.LATEST);
        AttributeValues set = list.defaults().with(added, true);

        assertThat(SettingsJson.write(list.defaults())).contains("released").doesNotContain("added");
        assertThat(SettingsJson.readInto(list.defaults(), SettingsJson.write(set)))
                .isEqualTo(set);
        list.defaults().requireWritable(FormatLevel.SIX);
        set.requireWritable(FormatLevel.LATEST);
        assertThatThrownBy(() -> set.requireWritable(FormatLevel.SIX))
                .hasMessageContaining("The attribute added needs format level 7");
    }
}
