package io.reprise.broker.cli.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.replay.BackupPosition;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DumpSplitterTest {

    private static final String HEADER = "/*!40101 SET NAMES utf8mb4 */;\n";
    private static final String FOOTER = "/*!40103 SET TIME_ZONE=@OLD_TIME_ZONE */;\n-- Dump completed";
    private static final BackupMark MARK = BackupMark.of("reprise", "monday", Instant.EPOCH);
    private static final String STAMP = "0000000000000009";

    private static final String BROKER = """
            -- Current Database: `reprise`
            -- Dumping data for table `commit_slot`
            INSERT INTO `commit_slot` VALUES|(1,'a',1,7,0x%1$s%2$sBEEF00000002%1$s),|(2,'a',1,3,NULL),|(3,'a',1,4,0x%1$s%2$s);
            UNLOCK TABLES;
            -- Dumping data for table `log_entry`
            INSERT INTO `log_entry` VALUES|('a',11,1,-5,1,1,90,91,0,0x%2$s,''),|('a',12,1,6,2,2,92,93,0,0x00,NULL),|('b',99,1,6,2,2,98,99,0,0x00,NULL);
            UNLOCK TABLES;
            -- Dumping data for table `vpn`
            INSERT INTO `vpn` VALUES|('a',-42,1,'it\\'s ),(a,7)'),|('b',43,1,NULL);
            UNLOCK TABLES;
            """.formatted(STAMP, "AB".repeat(70_000));

    private static final String SHOP = """
            -- Current Database: `sh``öp`
            -- Dumping data for table `vpn`
            INSERT INTO `vpn` VALUES ('a',1);\r
            """;

    private final ByteArrayOutputStream broker = new ByteArrayOutputStream();
    private final ByteArrayOutputStream shop = new ByteArrayOutputStream();

    private DumpPosition split(String dump, String vpn) throws IOException {
        DumpPosition position = new DumpPosition("reprise", vpn, Instant.EPOCH);
        assertThat(new DumpSplitter(Map.of("reprise", broker, "sh`öp", shop), position, MARK::sqlFor)
                        .split(new ByteArrayInputStream(dump.getBytes(UTF_8))))
                .isEmpty();
        return position;
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "\r\n"})
    void splitsTheSchemasAndReadsThePositionOfOneVpn(String beforeRow) throws IOException {
        String rows = BROKER.replace("|", beforeRow);

        BackupPosition position = split(HEADER + rows + SHOP + FOOTER, "a").result();

        assertThat(position.format()).isEqualTo("-42:12:93,1:7:beef");
        assertThat(BackupPosition.parse(position.format())).contains(position);
        assertThat(broker.toString(UTF_8)).isEqualTo(HEADER + rows + FOOTER);
        assertThat(shop.toString(UTF_8)).isEqualTo(HEADER + SHOP + MARK.sqlFor("sh`öp") + FOOTER);
    }

    @ParameterizedTest
    @CsvSource({"b,no shared transactions", "c,has no log"})
    void refusesAVpnWhosePositionTheDumpDoesNotFix(String vpn, String cause) throws IOException {
        assertThatThrownBy(split(BROKER.replace("|", "") + SHOP, vpn)::result).hasMessageContaining(cause);
    }
}
