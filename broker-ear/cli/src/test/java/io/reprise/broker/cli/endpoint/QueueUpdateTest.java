package io.reprise.broker.cli.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.cli.MockBroker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what {@code queue update} sends and reports, against a server on which every change has the same result. */
class QueueUpdateTest {
    private static final String BEFORE = """
            {"data":{"maxMsgSpoolUsage":5000,"maxMsgSpoolBytes":1500,"maxRedelivery":5,"maxRedeliveryCount":4}}""";
    private static final String AFTER = """
            {"data":{"maxMsgSpoolUsage":9,"maxMsgSpoolBytes":0,"maxRedelivery":3,"maxRedeliveryCount":2}}""";

    @RegisterExtension
    private final MockBroker broker =
            new MockBroker().answer("/", 200, request -> request.method().equals("GET") ? BEFORE : AFTER);

    private String update(String options) {
        return broker.run(0, "queue update q " + options);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            owner              | 1001  | "1001"
            deadMsgQueue       | 2026  | "2026"
            expiryMsgQueue     | 2026  | "2026"
            lastValueKey       | 7     | "7"
            selector           | TRUE  | "TRUE"
            prefetch           | none  | "none"
            prefetch           | 7     | 7
            egressEnabled      | False | false
            maxRedeliveryCount | 2     | 2
            maxMsgAge          | 30d   | 2592000
            maxTtl             | 90    | 90
            defaultTtl         | 1h    | 3600000
            maxMsgSpoolUsage   | 10GB  | 10000
            """)
    void sendsAValueInTheTypeOfItsAttribute(String attribute, String value, String json) {
        update("--set " + attribute + "=" + value);

        assertThat(broker.requests())
                .map(MockBroker.Request::body)
                .last()
                .asString()
                .contains("\"" + attribute + "\":" + json);
    }

    @Test
    void reportsASettingThatAnotherOneReplacedButNoAlias() {
        assertThat(update("--set maxMsgSpoolUsage=9 --set maxRedelivery=3"))
                .isEqualTo(
                        "Changed queue q. maxMsgSpoolUsage: 5000 -> 9, maxMsgSpoolBytes: 1500 -> 0, maxRedelivery: 5 -> 3\n");
    }
}
