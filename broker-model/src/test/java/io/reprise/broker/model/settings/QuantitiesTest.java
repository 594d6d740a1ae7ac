package io.reprise.broker.model.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuantitiesTest {
    private static final EndpointSettings QUEUE = EndpointSettings.defaults(EndpointKind.QUEUE);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            defaultTtl       | 1h        | 3600000
            defaultTtl       | pt0.5s    | 500
            maxTtl           | 1h 30min  | 5400
            maxTtl           | 1.5 Days  | 129600
            maxMsgSpoolUsage | 10gb      | 10000
            maxMsgSpoolUsage | 1Gi       | 1074
            maxMsgSize       | ' 64 KiB' | 65536
            """)
    void aSettingTakesAUnit(String name, String text, long expected) {
        assertThat(QUEUE.with(Map.of(name, text)).toMap()).containsEntry(name, expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            maxTtl           | 1M              | minutes or months
            maxTtl           | 500ms           | whole number of seconds
            maxTtl           | 1GB             | not a duration
            maxTtl           | PT-1S           | this is -1 s
            maxMsgSpoolUsage | 10G             | GB or GiB
            maxMsgSpoolUsage | 100kB           | less than 1 MB
            maxMsgSpoolUsage | 1,500MB         | not a size
            maxMsgSize       | 9999999999999TB | too large
            maxRedelivery    | 5s              | 0–256
            """)
    void anUnclearOrImpossibleValueIsRefusedWithTheReason(String name, String text, String reason) {
        assertThatThrownBy(() -> QUEUE.with(Map.of(name, text))).hasMessageContainingAll(name, reason);
    }

    @Test
    void aSystemPropertyTakesAUnit() {
        AttributeList list = new AttributeList("test");
        Attribute<Long> size = list.declare("test.size", new AttributeType.Whole(0, 4_096), "MiB", 0L, "");

        assertThat(list.readProperties("test.", Map.of("test.size", "2GiB")).get(size))
                .isEqualTo(2_048);
    }

    @ParameterizedTest
    @CsvSource({"250,250", "+1,1", "0.25s,250", "PT1S,1000", "0,", "2s,", "1.5,", "1MB,", "'',", "99999999999999999999,"
    })
    void aBoundedQuantityMayOmitItsUnit(String text, @Nullable Long millis) {
        assertThat(Quantities.within("ms", text, 1, 1_000).orElse(null)).isEqualTo(millis);
    }
}
