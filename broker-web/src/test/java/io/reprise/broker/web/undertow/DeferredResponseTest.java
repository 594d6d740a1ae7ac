package io.reprise.broker.web.undertow;

import static io.reprise.broker.model.testing.Waits.SOON;
import static io.reprise.broker.model.testing.Waits.SOON_MILLIS;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.memory.MemoryUse;
import io.reprise.broker.web.ConnectionCutter.Moment;
import io.reprise.broker.web.HttpServer;
import io.undertow.Undertow;
import io.undertow.UndertowOptions;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.xnio.IoUtils;

/** Publishes over a plain socket, while the test decides when each commit ends. */
class DeferredResponseTest {
    private static final String PATH = "/reprise/rest/v1/default/QUEUE/q";
    private static final String BODY = "Content-Length: 4\r\n\r\ntext";
    private static final String HTTP2_START = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + hex("000000040000000000");

    /** A PING frame, whose payload the server sends back. */
    private static final String PING = hex("000008060000000000") + "pingping";

    @RegisterExtension
    final HttpServer server = new HttpServer().withQueue();

    private final BlockingQueue<Commit> commits = new LinkedBlockingQueue<>();
    private final Socket socket = new Socket();
    private final Undertow listener = Undertow.builder()
            .addHttpListener(0, "localhost")
            .setServerOption(UndertowOptions.ENABLE_HTTP2, true)
            .setHandler(exchange -> server.handler().handleRequest(exchange))
            .build();

    /** @param answered completes when the listener has returned or thrown */
    private record Commit(CompletableFuture<CommitOutcome> outcome, CompletableFuture<Void> answered) {
        void end(CommitOutcome result) {
            outcome.complete(result);
            answered.join();
        }
    }

    @BeforeEach
    void connect() throws IOException {
        server.spy().intercept(VpnSpi.class, "submit", call -> new PendingOutcome() {
            @Override
            public void whenDecided(Executor executor, Consumer<CommitOutcome> listener) {
                whenSettled(executor, listener);
            }

            @Override
            public CommitOutcome await() {
                throw new IllegalStateException("A thread waits for the commit");
            }

            @Override
            public void whenSettled(Executor executor, Consumer<CommitOutcome> answer) {
                CompletableFuture<CommitOutcome> outcome = new CompletableFuture<>();
                commits.add(new Commit(outcome, outcome.thenAcceptAsync(answer, executor)));
            }
        });
        listener.start();
        socket.connect(listener.getListenerInfo().get(0).getAddress());
        socket.setSoTimeout(SOON_MILLIS);
    }

    @AfterEach
    void releasesTheBody() throws IOException {
        socket.close();
        try {
            await().pollInterval(Duration.ofMillis(5))
                    .until(() -> MemoryBudget.of(server.broker()).usedBytes(MemoryUse.INBOUND) == 0);
        } finally {
            listener.stop();
        }
    }

    @Test
    void answersPipelinedRequestsInOrder() throws IOException {
        send(head() + BODY
                + head() + "Transfer-Encoding: chunked\r\n\r\n2\r\nte\r\n2\r\nxt\r\n0\r\n\r\n"
                + head() + "Content-Length: 0\r\n\r\n"
                + head() + BODY);

        nextCommit().end(new CommitOutcome.Stored(1, 1));
        nextCommit().end(new CommitOutcome.Unknown("the cause"));
        nextCommit().end(new CommitOutcome.Stored(3, 1));
        nextCommit().end(new CommitOutcome.Stored(4, 1));

        assertThat(readThrough("{\"msgId\":4}"))
                .containsSubsequence("1.1 200", "\"msgId\":1", "1.1 504", "the cause", "1.1 200", "\"msgId\":3");
    }

    @Test
    void asksForAnAnnouncedBodyAndKeepsTheConnection() throws IOException {
        for (int msgId = 1; msgId <= 2; msgId++) {
            send(head() + "Expect: 100-continue\r\nContent-Length: 4\r\n\r\n");
            assertThat(readThrough("\r\n\r\n")).startsWith("HTTP/1.1 100");
            send("text");

            nextCommit().end(new CommitOutcome.Stored(msgId, 1));

            assertThat(readThrough("{\"msgId\":" + msgId + "}")).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void answersTheStreamsOfHttp2Independently() throws IOException {
        send(HTTP2_START + http2Request(1));
        Commit first = nextCommit();
        send(http2Request(3));

        nextCommit().end(new CommitOutcome.Stored(2, 1));
        readThrough("{\"msgId\":2}");
        first.end(new CommitOutcome.Unknown("the cause"));
        readThrough("the cause");
    }

    @ParameterizedTest
    @CsvSource({"close,true", "close,false", "close2,true", "close2,false", "reset2,true", "reset2,false"})
    void endsTheRequestOfAClientThatHasLeft(String departure, boolean stored) throws IOException {
        send(departure.endsWith("2") ? HTTP2_START + http2Request(1) : head() + BODY);
        Commit commit = nextCommit();
        if (departure.equals("reset2")) {
            send(frame(3, 0, 1, hex("00000008")) + PING);
            readThrough("pingping");
        } else if (departure.equals("close2")) {
            socket.shutdownOutput();
            socket.getInputStream().readAllBytes();
        } else {
            socket.setSoLinger(true, 0);
            socket.close();
        }

        commit.end(stored ? new CommitOutcome.Stored(1, 1) : new CommitOutcome.Unknown("the cause"));
    }

    /** Such a request need not declare its length. */
    @ParameterizedTest
    @EnumSource
    void submitsNothingOfAnHttp2RequestWhoseConnectionEndsInItsBody(Moment moment) throws IOException {
        CompletableFuture<Boolean> handled = server.cutNextRequest(moment, exchange -> {
            IoUtils.safeClose(socket);
            await().pollInterval(Duration.ofMillis(5))
                    .until(() -> !exchange.getConnection().isOpen());
        });

        send(HTTP2_START + http2Head(1) + frame(0, 0, 1, "half"));

        assertThat(handled).succeedsWithin(SOON);
        assertThat(server.spy().calls(VpnSpi.class, "submit")).isEmpty();
    }

    @Test
    void answersAfterTheModuleHasStopped() throws IOException, ServletException {
        send(head() + BODY);
        Commit commit = nextCommit();

        server.undeploy();
        commit.end(new CommitOutcome.Stored(1, 1));

        assertThat(readThrough("{\"msgId\":1}")).startsWith("HTTP/1.1 200");
    }

    private Commit nextCommit() {
        await().pollInterval(Duration.ofMillis(5)).until(() -> !commits.isEmpty());
        return commits.remove();
    }

    private String head() {
        return "POST " + PATH + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: "
                + server.as("client").authorization() + "\r\n";
    }

    private String http2Request(int stream) {
        return http2Head(stream) + frame(0, 1, stream, "text");
    }

    private String http2Head(int stream) {
        String headers = field(":method", "POST")
                + field(":scheme", "http")
                + field(":path", PATH)
                + field(":authority", "localhost")
                + field("authorization", server.as("client").authorization());
        return frame(1, 4, stream, headers);
    }

    /** Encodes a header field as a literal [RFC 7541 §6.2.2]. */
    private static String field(String name, String value) {
        return "\0" + (char) name.length() + name + (char) value.length() + value;
    }

    private static String frame(int type, int flags, int stream, String payload) {
        return hex("%06x%02x%02x%08x".formatted(payload.length(), type, flags, stream)) + payload;
    }

    private static String hex(String digits) {
        return new String(HexFormat.of().parseHex(digits), ISO_8859_1);
    }

    private void send(String bytes) throws IOException {
        socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
    }

    private String readThrough(String end) throws IOException {
        StringBuilder read = new StringBuilder();
        while (read.indexOf(end) < 0) {
            int next = socket.getInputStream().read();
            assertThat(next).as("the byte after %s", read).isNotNegative();
            read.append((char) next);
        }
        return read.toString();
    }
}
