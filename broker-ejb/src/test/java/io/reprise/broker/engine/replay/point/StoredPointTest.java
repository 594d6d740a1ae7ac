package io.reprise.broker.engine.replay.point;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.RestorePoint;
import io.reprise.broker.model.store.RestorePointRow;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the rows of {@code restore_point} with golden bytes. Databases hold them, so they never change. */
class StoredPointTest {
    /** The commit and its time; the saved ids; the log's creation time and the last id; the endpoints. */
    private static final String FIELDS = "f30380d095ffbc31" + "01ac0202078307" + "e8078407" + "01036bc3bc010174";

    @ParameterizedTest
    @CsvSource({"POSITION,0100,0d254073", "PAUSE,0101,af30cb47", "DUMP,0102,4ce220ea"})
    void readsAndWritesTheStoredBytes(RestorePoint.Source source, String formatAndSource, String checksum) {
        byte[] golden = HexFormat.of().parseHex(formatAndSource + FIELDS + checksum);
        PointPosition position = new PointPosition(source, 499, 1_700_000_000_000L, Map.of(300L, List.of(7L, 899L)));
        StoredPoint point = new StoredPoint(
                "p", position, 1_000, 900, new EndpointNames(List.of("kü"), List.of("t")), List.of(), Map.of());

        assertThat(point.toRow("vpn").content()).isEqualTo(golden);
        assertThat(StoredPoint.of(new RestorePointRow("vpn", "p", golden))).isEqualTo(point);
    }

    @Test
    void anApplicationsPointKeepsItsFormat() {
        String golden = "0102" + FIELDS + "010161" + "0101730162" + "936f7dc2";
        PointPosition position =
                new PointPosition(RestorePoint.Source.DUMP, 499, 1_700_000_000_000L, Map.of(300L, List.of(7L, 899L)));
        StoredPoint point = new StoredPoint(
                "p",
                position,
                1_000,
                900,
                new EndpointNames(List.of("kü"), List.of("t")),
                List.of("a"),
                Map.of("s", "b"));

        assertThat(HexFormat.of().formatHex(point.toRow("vpn").content())).isEqualTo(golden);
        assertThat(StoredPoint.of(point.toRow("vpn"))).isEqualTo(point);
    }
}
