package io.reprise.broker.engine.vpn;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.DefinitionTexts;
import io.reprise.broker.model.definition.DefinitionExpressions;
import io.reprise.broker.model.definition.DefinitionsDocument;
import io.reprise.broker.model.definition.DefinitionsReader;
import io.reprise.broker.model.definition.EndpointDefinition;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DefinitionExpressionsTest {
    private static final String OWNER = "'owner':'${env.PATH:x}'";

    private static String document(String head, String members) {
        return ("{'definitionsVersion':" + head + ",'msgVpns':[{'msgVpnName':'shop','queues':[{'queueName':'café',"
                        + members + "}]}]}")
                .replace('\'', '"');
    }

    private static DefinitionsDocument readFile(byte[] file) {
        return DefinitionsReader.read(DefinitionExpressions.resolve(file, "shop.json"), "shop.json");
    }

    private static Map<String, Object> queue(DefinitionsDocument document) {
        assertThat(document.problems()).isEmpty();
        EndpointDefinition queue = document.readable().vpns().get(0).endpoints().get(0);
        assertThat(queue.name()).isEqualTo("café");
        return queue.settings().toMap();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "2", "2,'expressions':false"})
    void resolvesNumbersFlagsAndChoicesInEveryFile(String head) {
        String members = "'maxMsgSpoolUsage':'${env.REPRISE_UNSET:500}','ingressEnabled':'${unset,other:False}',"
                + "'accessType':'${unset:non-exclusive}','maxRedelivery':'${java.specification.version}'";

        assertThat(queue(readFile(document(head, members).getBytes(UTF_16))))
                .containsEntry("maxMsgSpoolUsage", 500L)
                .containsEntry("ingressEnabled", false)
                .containsEntry("accessType", "non-exclusive")
                .containsEntry("maxRedelivery", (long) Runtime.version().feature());
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "2,'expressions':false"})
    void textStaysAsItIsAlsoThroughAnExport(String head) {
        DefinitionsDocument read = readFile(document(head, OWNER).getBytes(UTF_8));
        String export = DefinitionTexts.text(read.readable());

        assertThat(queue(read)).containsEntry("owner", "${env.PATH:x}");
        assertThat(queue(readFile(export.getBytes(UTF_8)))).containsEntry("owner", "${env.PATH:x}");
    }

    @Test
    void resolvesTextOnRequest() {
        String file = document("2,'expressions':true", "'owner':'${unset:007}-$${kept}-$x','deadMsgQueue':'a$$b'");

        assertThat(queue(readFile(file.getBytes(UTF_8))))
                .containsEntry("owner", "007-${kept}-$x")
                .containsEntry("deadMsgQueue", "a$$b");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'owner':'${unset:x}'                   | the text of owner contains ${
            'maxRedelivery':'${env.REPRISE_UNSET}' | REPRISE_UNSET
            'maxRedelivery':'${unset:many}'        | maxRedelivery = ${unset:many}: 'many'
            'ingressEnabled':'${unset:yes}'        | ingressEnabled = ${unset:yes}: 'yes'
            'maxRedelivery':'${unset'              | maxRedelivery
            """)
    void refusesWhatIsAmbiguousOrHasNoValidValue(String members, String cause) {
        assertThatThrownBy(() -> readFile(document("2", members).getBytes(UTF_8)))
                .hasMessageContainingAll("shop.json", cause);
    }

    @Test
    void documentFromTheNetworkReadsNoEnvironment() {
        assertThat(queue(readBody("2", OWNER))).containsEntry("owner", "${env.PATH:x}");
        assertThat(readBody("2", "'maxRedelivery':'${unset:5}'").problems()).hasSize(1);
        assertThat(readBody("2,'expressions':true", OWNER).problems())
                .singleElement()
                .asString()
                .contains("expressions = true");
    }

    private static DefinitionsDocument readBody(String head, String members) {
        return DefinitionsReader.read(document(head, members).getBytes(UTF_8), "the body");
    }
}
