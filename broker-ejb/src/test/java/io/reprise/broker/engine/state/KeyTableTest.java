package io.reprise.broker.engine.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.collection.PackedTable;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the checkpoint rows of keys with golden bytes. Databases hold these bytes, so they never change. */
class KeyTableTest {
    private static final String DIGEST = "ffffffffffffffff" + "0000000000000002";

    @ParameterizedTest
    @CsvSource({
        "0, 4096, 4097 300, 0101ac02",
        "1, 4352, 4353 -1 2 300 5 1 7, 0101" + DIGEST + "ac02050107",
        "2, 5120, 5121 -1 2 300, 0101" + DIGEST + "ac02",
        "3, 4096, 8191, 01ff1f"
    })
    void readsAndWritesTheStoredBytes(int kind, long base, String columns, String hex) {
        KeyTable table = new KeyTable(KeyTable.Kind.of(kind), 1, 1);
        long[] row = Stream.of(columns.split(" ")).mapToLong(Long::parseLong).toArray();
        PackedTable rows = new PackedTable(1);

        table.decode(base, HexFormat.of().parseHex(hex), rows::put);

        assertThat(rows.first()).isEqualTo(row);
        assertThat(table.baseOf(row[0])).isEqualTo(base);
        assertThat(HexFormat.of().formatHex(table.encode(rows, base))).isEqualTo(hex);
    }
}
