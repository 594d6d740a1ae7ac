package io.reprise.broker.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeIdentifierTest {
    private static final String RECORD =
            "data/tx-object-store/ShadowNoFileLockStore/defaultStore/StateManager/BasicAction/0_1";

    @TempDir
    Path home = Path.of("");

    @ParameterizedTest
    @CsvSource({
        "<core-environment/>, false",
        "<core-environment node-identifier='1'/>, false",
        "<core-environment node-identifier='${jboss.tx.node.id:1}'/>, false",
        "<core-environment node-identifier='${jboss.tx.node.id:1f}'/>, true",
        "<core-environment node-identifier='${env.NODE:1}'/>, true",
        "<system-properties><property name='jboss.tx.node.id' value='a'/></system-properties>, true",
        "<system-properties><property name='reprise.cluster.channelFactory'/></system-properties>, true"
    })
    void onlyTheDefaultIsReplaced(String xml, boolean chosen) throws IOException {
        assertThat(of(xml, false).isChosen()).isEqualTo(chosen);
    }

    @ParameterizedTest
    @CsvSource({
        RECORD + ", false, has records",
        RECORD + ", true, has records",
        "data/ejb-xa-recovery/20005_1, false, has records",
        "tmp/startup-marker, false, did not stop normally",
        "deployments/shop.war, true, may be running transactions"
    })
    void staysWhileATransactionMayBeUnfinished(String file, boolean running, String reason) throws IOException {
        Path sign = write(file, "");
        assertThat(of("", running).obstacle().orElseThrow()).contains(reason);

        Files.delete(sign);
        assertThat(of("", running).obstacle()).isEmpty();
    }

    @Test
    void staysIfTheLogIsElsewhere() throws IOException {
        assertThat(of("<object-store path='/mnt/log'/>", false).obstacle()).isPresent();
        assertThat(of("<subsystem><core-environment/><jdbc-store/></subsystem>", false)
                        .obstacle())
                .isPresent();
    }

    private NodeIdentifier of(String xml, boolean running) throws IOException {
        write("configuration/own.xml", "<server>" + xml + "</server>");
        return new NodeIdentifier(ServerState.read(new WildFly(home), "own.xml"), running);
    }

    private Path write(String name, String text) throws IOException {
        Path file = home.resolve("standalone").resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
