package io.reprise.broker.web.messaging;

import static io.reprise.broker.model.testing.Waits.SOON;
import static io.reprise.broker.web.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.LogLines;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.ConnectionCutter;
import io.reprise.broker.web.ConnectionCutter.Moment;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.error.AnyExceptionMapper;
import io.undertow.Undertow;
import io.undertow.UndertowOptions;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests raw HTTP requests: unusual framing, truncated requests and conflicting headers. */
@Timeout(60)
class RawRequestsTest {
    // The frame types and flags of HTTP/2 [RFC 9113 §6].
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;

    private static final String TOPIC = "rest/v1/default/TOPIC/a";
    private static final String EVENT =
            "{\"specversion\":\"1.0\",\"id\":\"1\",\"source\":\"/s\",\"type\":\"t\",\"data\":1}";

    @RegisterExtension
    final HttpServer server = new HttpServer().withQueue();

    private Socket sendRaw(String path, String headersAndBody) throws IOException {
        return sendRaw("client", "POST", path, headersAndBody);
    }

    private Socket sendRaw(String user, String method, String path, String headersAndBody) throws IOException {
        URI root = server.as(user).root();
        Socket socket = new Socket(root.getHost(), root.getPort());
        socket.getOutputStream()
                .write((method + " /reprise/" + path + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: "
                                + server.as(user).authorization() + "\r\n" + headersAndBody)
                        .getBytes(StandardCharsets.UTF_8));
        socket.getOutputStream().flush();
        return socket;
    }

    /** Sends a request with {@code Connection: close} and returns everything that the server sends before it closes. */
    private String exchange(String path, String headers, String body) throws IOException {
        try (Socket socket = sendRaw(path, headers + "Connection: close\r\n\r\n" + body);
                InputStream in = socket.getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private List<Message> published() {
        return server.engine().published();
    }

    /** Asserts that the server still serves requests, and that the earlier request had no effect. */
    private void assertNothingHappened() {
        assertThat(server.as("client").post(TOPIC, "the next").status()).isEqualTo(200);
        assertThat(published().stream().map(message -> new String(message.body(), StandardCharsets.UTF_8)))
                .containsExactly("the next");
        assertThat(server.engine().publishedDirect()).isEmpty();
        assertThat(server.queue().events()).isEmpty();
        assertThat(server.queue().binds()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Type: text/plain\r\nContent-Length: 10\r\n\r\nhalf",
                "Content-Type: application/json\r\nContent-Length: 10\r\n\r\n{}",
                "Content-Length: 10\r\n\r\n",
                "Content-Type: text/plain\r\nTransfer-Encoding: chunked\r\n\r\n4\r\nhalf\r\n",
                "Content-Type: text/plain\r\nTransfer-Encoding: chunked\r\n\r\n4\r\nha",
                "Content-Type: text/plain\r\nTransfer-Encoding: chunked\r\n\r\n4\r\nhalf\r\n0\r\n",
                "Content-Type: text/plain\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\nhalf\r\n0\r\n\r\n",
                "Content-Type: application/cloudevents+json\r\nContent-Length: 200\r\n\r\n" + EVENT,
                "Solace-Delivery-Mode: Direct\r\nContent-Length: 10\r\n\r\nhalf",
                "Content-Type: text/plain\r\nContent-Le",
            })
    void truncatedRequestPublishesNothing(String headersAndBody) throws IOException {
        try (Socket socket = sendRaw(TOPIC, headersAndBody)) {
            socket.shutdownOutput();
            socket.getInputStream().readAllBytes(); // wait until the server has handled the request
        }
        try (Socket socket = sendRaw(TOPIC, headersAndBody)) {
            socket.setSoLinger(true, 0);
        }

        assertNothingHappened();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "consumers",
                "consumers/none/messages",
            })
    void truncatedRequestCreatesNoConsumer(String path) throws IOException {
        try (Socket socket = sendRaw(
                "rest/v1/default/QUEUE/q/" + path, "Content-Type: application/json\r\nContent-Length: 20\r\n\r\n{}")) {
            socket.shutdownOutput();
            socket.getInputStream().readAllBytes();
        }

        assertNothingHappened();
    }

    /** An empty body is valid on each of these paths. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            TOPIC/a           | Content-Type: text/plain~Content-Length: 10~~
            TOPIC/a           | Content-Type: text/plain~Content-Length: 10~~half
            TOPIC/a           | Content-Type: text/plain~Transfer-Encoding: chunked~~4~half~
            TOPIC/a           | Content-Type: text/plain; charset=latin1~Content-Length: 10~~half
            TOPIC/a           | Solace-Delivery-Mode: Direct~Content-Length: 10~~half
            QUEUE/q/consumers | Content-Type: application/json~Content-Length: 20~~
            QUEUE/q/consumers | Content-Type: application/json~Transfer-Encoding: chunked~~
            """)
    void aRequestThatTheServerCutsOffHasNoEffect(String path, String headersAndBody) throws IOException {
        cutOffAtEachMoment("client", "POST", "rest/v1/default/" + path, headersAndBody);

        assertNothingHappened();
    }

    /** Without its body, the request would delete all messages. */
    @ParameterizedTest
    @ValueSource(strings = {"Content-Length: 20", "Transfer-Encoding: chunked"})
    void aDeletionWhoseSelectorTheServerCutsOffDeletesNothing(String framing) throws IOException {
        server.queue().put(Message.to(TopicName.queueTopic("q")).text("kept").build());

        cutOffAtEachMoment(
                "operator",
                "PUT",
                "SEMP/v2/action/msgVpns/default/queues/q/deleteMsgs",
                "Content-Type: application/json~" + framing + "~~");

        assertThat(server.vpn().messages(EndpointKind.QUEUE, "q").count()).isOne();
    }

    private void cutOffAtEachMoment(String user, String method, String path, String headersAndBody) throws IOException {
        for (Moment moment : Moment.values()) {
            try (LogLines incidents = new LogLines(AnyExceptionMapper.class)) {
                CompletableFuture<Boolean> handled = server.cutNextRequest(moment, ConnectionCutter::closeOnServer);

                try (Socket unused = sendRaw(user, method, path, headersAndBody.replace("~", "\r\n"))) {
                    assertThat(handled).succeedsWithin(SOON);
                }

                assertThat(incidents.levels()).as("%s", moment).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Content-Length: 5                                        | hello
            Transfer-Encoding: chunked                               | 5~hello~0~~
            Transfer-Encoding: Chunked                               | 2~he~3~llo~0~~
            Transfer-Encoding: chunked                               | 5;x=y~hello~0~Trailer: x~~
            Expect: 100-continue~Content-Length: 5                   | hello
            content-length: 5~CONTENT-ENCODING: identity             | hello
            """)
    void acceptsACompleteBodyWithAnyFraming(String headers, String body) throws IOException {
        String answer = exchange(
                TOPIC,
                "Content-Type: text/plain\r\n" + headers.replace("~", "\r\n") + "\r\n",
                body.replace("~", "\r\n"));

        assertThat(answer).contains("HTTP/1.1 200 OK");
        assertThat(published()).hasSize(1);
        assertThat(published().get(0).body()).isEqualTo("hello".getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Content-Type: text/plain~Content-Type: application/json
            Content-Type: application/cloudevents+json~Content-Type: text/plain
            Content-Type: text/plain~Content-Type: application/cloudevents+json
            Content-Encoding: identity~Content-Encoding: gzip
            Content-Encoding: identity, gzip
            Solace-Priority: 1~Solace-Priority: 1
            solace-priority: 1~Solace-Priority: 2
            Reprise-Publisher-Id: a~Reprise-Publisher-Id: b~Reprise-Publisher-Sequence: 1
            Solace-User-Property-a: 1~Solace-User-Property-a: 2
            ce-specversion: 1.0~ce-id: 1~ce-ID: 2~ce-source: /s~ce-type: t
            Solace-User-Property-: x
            Transfer-Encoding: gzip, chunked
            """)
    void rejectsDuplicateOrConflictingHeaders(String headers) throws IOException {
        String answer =
                exchange(TOPIC, headers.replace("~", "\r\n") + "\r\nContent-Length: " + EVENT.length() + "\r\n", EVENT);

        assertThat(answer).contains("HTTP/1.1 400");
        assertNothingHappened();
    }

    @Test
    void slowUploadDoesNotBlockOtherRequests() throws IOException {
        try (Socket slow = sendRaw(TOPIC, "Content-Type: text/plain\r\nContent-Length: 5\r\n\r\nhe")) {
            assertThat(server.as("client").post(TOPIC, "quick").status()).isEqualTo(200);

            slow.getOutputStream().write("llo".getBytes(StandardCharsets.UTF_8));

            await().until(() -> published().size() == 2);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rest/v1/default/TOPIC/a           | half
            rest/v1/default/TOPIC/a           | ''
            rest/v1/default/TOPIC/a%20b       | half
            rest/produce?subject=a            | half
            rest/v1/default                   | {"messages":[{"destination":"/TOPIC/a","body":"x"}]}
            rest/upload/default               | {"destination":"/QUEUE/q","bodyKind":"bytes","bodyLength":1}~x
            rest/v1/default/QUEUE/q/consumers | {}
            """)
    void anHttp2BodyThatEndsBeforeItsDeclaredLengthHasNoEffect(String path, String body) throws IOException {
        sendOverHttp2(path, "content-length=1000", body, DATA, END_STREAM, "");
        sendOverHttp2(path, "content-length=1000", body, RST_STREAM, 0, "\0\0\0\0");
        sendOverHttp2(path, "x-length=undeclared", body, RST_STREAM, 0, "\0\0\0\0");

        assertNothingHappened();
    }

    /** Sends the last frame when the application waits for more of the body, and returns when it has handled the request. */
    private void sendOverHttp2(String path, String length, String body, int lastType, int lastFlags, String lastPayload)
            throws IOException {
        Undertow listener = Undertow.builder()
                .addHttpListener(0, "localhost")
                .setServerOption(UndertowOptions.ENABLE_HTTP2, true)
                .setHandler(server.handler())
                .build();
        listener.start();
        InetSocketAddress address =
                (InetSocketAddress) listener.getListenerInfo().get(0).getAddress();
        try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
            writeFrame(out, SETTINGS, 0, 0, "");
            String headers = Stream.of(
                            ":method=POST",
                            ":scheme=http",
                            ":authority=localhost",
                            ":path=/reprise/" + path,
                            "authorization=" + server.as("client").authorization(),
                            "content-type=application/json",
                            length)
                    .map(header -> header.split("=", 2))
                    .map(header -> "\0" + (char) header[0].length() + header[0] + (char) header[1].length() + header[1])
                    .collect(Collectors.joining());
            CompletableFuture<Void> waiting = new CompletableFuture<>();
            CompletableFuture<Boolean> handled =
                    server.cutNextRequest(Moment.WHILE_READING, exchange -> waiting.complete(null));
            writeFrame(out, HEADERS, END_HEADERS, 1, headers);
            writeFrame(out, DATA, 0, 1, body.replace('~', '\n'));
            assertThat(waiting).succeedsWithin(SOON);
            writeFrame(out, lastType, lastFlags, 1, lastPayload);
            assertThat(handled).succeedsWithin(SOON);
        } finally {
            listener.stop();
        }
    }

    private static void writeFrame(DataOutputStream out, int type, int flags, int stream, String payload)
            throws IOException {
        out.writeInt(payload.length() << 8 | type);
        out.writeByte(flags);
        out.writeInt(stream);
        out.writeBytes(payload);
    }
}
