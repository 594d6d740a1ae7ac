package io.reprise.broker.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ProductionPropertyTest {
    private static final Path LAYER =
            Path.of("../feature-pack/src/main/galleon/layers/standalone/reprise-production/layer-spec.xml");
    private static final Pattern PROPERTY =
            Pattern.compile("\"system-property\" value=\"(.+)\"/>\\s+<param name=\"value\" value=\"(.+)\"");

    @Test
    void layerHasTheInstallersProperties() throws IOException {
        assertThat(PROPERTY.matcher(Files.readString(LAYER))
                        .results()
                        .map(match -> match.group(1) + "=" + match.group(2)))
                .containsExactlyInAnyOrderElementsOf(ProductionProperty.OF_BROKER.stream()
                        .map(property -> property.name() + "=" + property.expression())
                        .toList());
    }
}
