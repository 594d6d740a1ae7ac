package io.reprise.broker.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.reprise.broker.cli.connection.BrokerHttp;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundTripTest {
    @ParameterizedTest
    @CsvSource({
        "200,vpn-stands-by,another broker took it over,true",
        "200,vpn-not-served,the table is owned by root,false",
        "404,,,false"
    })
    void standbyIsRecognisedByItsAlarmWhateverTheText(int status, String alarm, String detail, boolean standsBy)
            throws IOException {
        byte[] page = """
                {"data":[{"alarmName":"%s","detail":"%s"}]}""".formatted(alarm, detail).getBytes(UTF_8);
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 5);
        server.createContext("/SEMP/v2/monitor/alarms", exchange -> {
            exchange.sendResponseHeaders(status, page.length);
            exchange.getResponseBody().write(page);
            exchange.close();
        });
        server.start();

        try (var http = new BrokerHttp("http://127.0.0.1:" + server.getAddress().getPort(), "Bearer t")) {
            assertThat(new RoundTrip(http, "default").standsBy()).isEqualTo(standsBy);
        } finally {
            server.stop(0);
        }
    }
}
