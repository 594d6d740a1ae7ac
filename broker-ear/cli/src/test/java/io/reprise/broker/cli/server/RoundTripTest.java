package io.reprise.broker.cli.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.cli.MockBroker;
import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.model.spi.UpgradeSpi;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundTripTest {
    @RegisterExtension
    private final MockBroker broker = new MockBroker();

    @ParameterizedTest
    @CsvSource({
        "200,vpn-stands-by,another broker took it over,true",
        "200,vpn-not-served,the table is owned by root,false",
        "404,,,false"
    })
    void standbyIsRecognisedByItsAlarmWhateverTheText(int status, String alarm, String detail, boolean standsBy) {
        String page = """
                {"data":[{"alarmName":"%s","detail":"%s"}]}""".formatted(alarm, detail);
        broker.answer("/SEMP/v2/monitor/alarms", status, request -> page);

        try (var http = new BrokerHttp(broker.url(), "Bearer t")) {
            assertThat(new RoundTrip(http, "default").standsBy()).isEqualTo(standsBy);
        }
    }

    @Test
    void aBrokerThatWaitsForAnOldNodeFailsTheCheckAtOnce() {
        AtomicInteger polls = new AtomicInteger();
        broker.answer("/health/ready/default", 503, request -> {
            polls.incrementAndGet();
            return "{\"checks\":[{\"status\":\"DOWN\",\"data\":{\"detail\":\"" + UpgradeSpi.WAITING + "\"}}]}";
        });

        try (var http = new BrokerHttp(broker.url(), "Bearer t")) {
            assertThatThrownBy(new RoundTrip(http, "default")::awaitReady).hasMessageContaining(UpgradeSpi.WAITING);
        }
        assertThat(polls).hasValue(1);
    }
}
