package io.reprise.broker.ra.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.spi.wire.WireRegistry;
import io.reprise.broker.ra.adapter.WireProtocols;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** MQTT over WebSocket, frame by frame. Packets are hexadecimal text. */
class WebSocketTest {
    private static final String CONNECT = "100d 00044d515454 04 02 0000 000161";
    private static final int BINARY = 0x82;
    private static final HexFormat HEX = HexFormat.of();

    private final InMemoryBroker engine = InMemoryBroker.start();
    private final WireRegistry registry = engine.broker().shared(WireRegistry.class, WireRegistry::new);
    private final WireServer server = WireProtocols.start(
            engine.broker(),
            WireSettings.read(Map.of(
                    "reprise.wire.ws.enabled",
                    true,
                    "reprise.wire.ws.port",
                    0,
                    "reprise.wire.anonymousUsername",
                    "guest",
                    "reprise.wire.bufferSize",
                    1,
                    "reprise.web.allowedOrigins",
                    "https://shop.example")),
            WireHost.plain(Thread::new));
    private final Socket socket = new Socket(
            InetAddress.getLoopbackAddress(), registry.listeners().get(0).port());
    private final DataInputStream in = new DataInputStream(socket.getInputStream());

    WebSocketTest() throws IOException {
        socket.setSoTimeout(60_000);
    }

    @AfterEach
    void stop() throws IOException {
        socket.close();
        server.close();
        engine.close();
    }

    /** Returns the head of the response. */
    private String request(String headers) throws IOException {
        String request = "GET /mqtt HTTP/1.1|Host: broker.example|Upgrade: websocket|Connection: Upgrade|"
                + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==|" + headers + "||";
        socket.getOutputStream().write(request.replace("|", "\r\n").getBytes(UTF_8));
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.readUnsignedByte());
        }
        return head.toString();
    }

    private void connect() throws IOException {
        assertThat(request("Sec-WebSocket-Version: 13|Sec-WebSocket-Protocol: mqttv3.1, mqtt"))
                .containsIgnoringCase("sec-websocket-protocol: mqtt\r");
        send(frame(BINARY, CONNECT));
        assertThat(receive()).isEqualTo("82 20020000");
    }

    /** A short frame, masked with zeros. */
    private static String frame(int first, String payload) {
        int length = payload.replace(" ", "").length() / 2;
        return HEX.toHexDigits((byte) first) + HEX.toHexDigits((byte) (0x80 | length)) + "00000000" + payload;
    }

    private void send(String hex) throws IOException {
        socket.getOutputStream().write(HEX.parseHex(hex.replace(" ", "")));
    }

    private String receive() throws IOException {
        return HEX.toHexDigits(in.readByte()) + " " + HEX.formatHex(in.readNBytes(in.readByte()));
    }

    private void awaitClosed(CloseReason reason) {
        await().atMost(Duration.ofMinutes(1)).until(() -> registry.closedCount(Protocol.MQTT, reason) == 1);
    }

    @ParameterizedTest
    @CsvSource({
        "Origin: https://shop.example, 101",
        "Origin: http://broker.example, 101",
        "Origin: https://public.example|X-Forwarded-Host: public.example, 101",
        "Origin: http://broker.example:8080, 403",
        "Origin: http://broker.example|Sec-Fetch-Site: same-site, 403",
        "Origin: null, 403"
    })
    void appliesTheOriginRulesOfTheHttpApi(String headers, int status) throws IOException {
        assertThat(request("Sec-WebSocket-Version: 13|Sec-WebSocket-Protocol: mqtt|" + headers))
                .startsWith("HTTP/1.1 " + status);
    }

    @ParameterizedTest
    @CsvSource({"Sec-WebSocket-Version: 13, 400, subprotocol mqtt", "Accept: text/html, 426, requires a WebSocket"})
    void explainsARefusedRequest(String headers, int status, String text) throws IOException {
        assertThat(request(headers)).startsWith("HTTP/1.1 " + status);
        assertThat(new String(in.readAllBytes(), UTF_8)).contains(text);
    }

    @Test
    void packetsNeedNotEndWithFrames() throws IOException {
        connect();

        // SUBSCRIBE to "t" in two fragments around a ping, then PUBLISH in the second fragment and a further frame.
        send(frame(0x02, "8206 0001") + frame(0x89, "07") + frame(0x80, "000174 00 3004") + frame(BINARY, "000174 78"));

        assertThat(List.of(receive(), receive(), receive()))
                .containsExactly("8a 07", "82 9003000100", "82 300400017478");
        assertThat(registry.connections())
                .singleElement()
                .matches(each -> each.listener().scheme().equals("ws"));
    }

    @ParameterizedTest
    @CsvSource({"e000, CLIENT_CLOSED", "'', CONNECTION_LOST"})
    void aCloseIsOrderlyOnlyAfterDisconnect(String packet, CloseReason reason) throws IOException {
        connect();

        send(frame(BINARY, packet) + frame(0x88, "03e8"));

        assertThat(receive()).isEqualTo("88 03e8");
        awaitClosed(reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"81 81 00000000 61", "82 02 c000", "82 ff 000000007fff0000 00000000"})
    void aTextUnmaskedOrOversizeFrameIsAProtocolError(String frame) throws IOException {
        connect();

        send(frame);

        awaitClosed(CloseReason.PROTOCOL_ERROR);
    }

    @Test
    void anIncompleteFrameCountsAgainstTheBufferSize() throws IOException {
        connect();

        send("82 ff 0000000000400000 00000000" + "00".repeat((1 << 20) + 1));

        awaitClosed(CloseReason.LIMIT_EXCEEDED);
    }
}
