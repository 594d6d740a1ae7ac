package io.reprise.broker.engine.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.log.CommitRange;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RestorePoint;
import io.reprise.broker.model.store.RecoveryRow;
import io.reprise.broker.model.store.RestorePointRow;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the rows of {@code restore_point} and {@code recovery} with golden bytes. Databases hold them, so they never change. */
class StoredPointTest {
    /** The commit and its time; the saved ids; the log's creation time and the last id; the endpoints. */
    private static final String FIELDS = "f30380d095ffbc31" + "01ac0202078307" + "e8078407" + "01036bc3bc010174";

    @ParameterizedTest
    @CsvSource({"POSITION,0100,0d254073", "PAUSE,0101,af30cb47", "DUMP,0102,4ce220ea"})
    void readsAndWritesTheStoredBytes(RestorePoint.Source source, String formatAndSource, String checksum) {
        byte[] golden = HexFormat.of().parseHex(formatAndSource + FIELDS + checksum);
        PointPosition position = new PointPosition(source, 499, 1_700_000_000_000L, Map.of(300L, List.of(7L, 899L)));
        StoredPoint point = new StoredPoint("p", position, 1_000, 900, new EndpointNames(List.of("kü"), List.of("t")));

        assertThat(point.toRow("vpn").content()).isEqualTo(golden);
        assertThat(StoredPoint.of(new RestorePointRow("vpn", "p", golden))).isEqualTo(point);
    }

    @Test
    void aRecoveryKeepsItsFormat() {
        byte[] golden = HexFormat.of()
                .parseHex("01017001036bc3bc0001000000e807f403d80401ac02020509080102017201ac02bc05b7e82c57");
        StoredRecovery recovery = new StoredRecovery(
                7,
                new RecoveryRequest("p", EndpointNames.ofQueues("kü"), RecoveryOptions.DROP_SENDS),
                1_000,
                new CommitRange(500, 600),
                Map.of(300L, 2),
                new StoredRecovery.Progress(RecoveryState.INCOMPLETE, 9, 8, 1, 2, "r"),
                Map.of(300L, 700L));

        assertThat(recovery.toRow("vpn").content()).isEqualTo(golden);
        assertThat(StoredRecovery.of(new RecoveryRow("vpn", 7, golden))).isEqualTo(recovery);
    }
}
