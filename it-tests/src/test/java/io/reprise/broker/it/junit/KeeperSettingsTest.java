package io.reprise.broker.it.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.server.WildFlyHome;
import io.reprise.broker.it.suite.BrokerEar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeeperSettingsTest {
    private static final List<String> INPUTS =
            List.of(BrokerEar.NAME, "shop.json", "standalone/configuration/standalone-full.xml");

    private final Properties original = System.getProperties();

    @TempDir
    private Path home;

    @BeforeEach
    void nameAServer() throws IOException {
        Files.createDirectories(home.resolve("standalone/configuration"));
        Files.createFile(home.resolve("jboss-modules.jar"));
        for (String file : INPUTS) {
            Files.writeString(home.resolve(file), "1");
        }
        System.setProperties((Properties) original.clone());
        System.clearProperty(WildFlyHome.PROPERTY);
        System.setProperty("jboss.home", home.toString());
        System.setProperty(BrokerEar.PROPERTY, home.resolve(BrokerEar.NAME).toString());
        System.setProperty(
                "reprise.engine.definitionsFile", home.resolve("shop.json").toString());
    }

    @AfterEach
    void restoreProperties() {
        System.setProperties(original);
    }

    @Test
    void fingerprintChangesWithTheContentOfEachFile() throws IOException {
        for (String file : INPUTS) {
            String before = new KeeperSettings().fingerprint();
            Files.writeString(home.resolve(file), "1");
            assertThat(new KeeperSettings().fingerprint()).as(file).isEqualTo(before);

            Files.writeString(home.resolve(file), "2");

            assertThat(new KeeperSettings().fingerprint()).as(file).isNotEqualTo(before);
        }
    }

    @Test
    void invalidOptionIsNamed() {
        System.setProperty("reprise.test.keepServer", "always");
        System.setProperty("reprise.test.idleSeconds", "0");

        assertThatThrownBy(KeeperSettings::isKeepingRequested).hasMessageContaining("keepServer = 'always'");
        assertThatThrownBy(KeeperSettings::new).hasMessageContaining("idleSeconds = '0'");
    }

    @Test
    void fingerprintChangesWithASettingOrTheJdk() throws IOException {
        for (String property : List.of("reprise.test.javaOptions", "java.home")) {
            String before = new KeeperSettings().fingerprint();

            System.setProperty(property, System.getProperty(property) + "/.");

            assertThat(new KeeperSettings().fingerprint()).as(property).isNotEqualTo(before);
        }
    }
}
