package io.reprise.broker.web.definition;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.definition.DefinitionsDocument;
import io.reprise.broker.model.definition.DefinitionsReader;
import io.reprise.broker.model.definition.DefinitionsWriter;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.testing.Fuzzer;
import io.reprise.broker.web.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class DefinitionsFuzzTest {
    private static final List<String> VPN_CONTENTS = List.of(
            "'queues':[{'queueName':'q','maxRedelivery':5,'subscriptions':[{'subscriptionTopic':'a/>'}]}]",
            "'topicEndpoints':[{'topicEndpointName':'t','accessType':'exclusive','egressEnabled':true}]",
            "'replayLogs':[{'replayLogName':'r','topicFilterSubscriptions':[{'topicFilterSubscription':'a'}]}]",
            "'aclProfiles':[{'aclProfileName':'p'}],'clientUsernames':[{'clientUsername':'u','enabled':true}]",
            "'restDeliveryPoints':[{'restDeliveryPointName':'d','restConsumers':[{'restConsumerName':'c'}]}]");

    @Test
    void validDefinitionsSurviveAnExportAndImport() {
        List<byte[]> samples = VPN_CONTENTS.stream()
                .map(content -> "{'definitionsVersion':1,'msgVpns':[{'msgVpnName':'v'," + content + "}]}")
                .map(json -> json.replace('\'', '"').getBytes(StandardCharsets.UTF_8))
                .toList();

        Fuzzer.bytes(
                samples,
                DefinitionsFuzzTest::importAndExport,
                BrokerException.class,
                exported -> assertThat(importAndExport(exported)).isEqualTo(exported));
    }

    private static byte[] importAndExport(byte[] json) {
        DefinitionsDocument document = DefinitionsReader.read(json, "the document");
        if (!document.problems().isEmpty()) {
            throw new BrokerException(ErrorCode.PARSE_ERROR, document.problems().toString());
        }
        return JsonText.writeObject(DefinitionsWriter.toMap(document.readable()));
    }
}
