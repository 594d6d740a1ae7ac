package io.reprise.broker.web.push;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests malformed and unusual responses from a target. The message is never lost, and every attempt is counted. */
class MalformedResponsesTest extends PushFixture {
    private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";

    /** Far more than any valid response needs. */
    private static final long EXCESSIVE_BYTES = 200_000_000;

    private static boolean write(OutputStream out, String text, boolean keepAlive) throws IOException {
        out.write(text.getBytes(ISO_8859_1));
        return keepAlive;
    }

    /** Sends the given response to the first request, and 200 to all later ones. */
    private static RawTarget.Responder firstResponse(String response, boolean keepAlive) {
        return (nth, out) -> nth == 1 ? write(out, response, keepAlive) : write(out, OK, true);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "HTTP/1.1 20",
                "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\nhalf",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nha",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: -5\r\n\r\n",
                "HTTP/1.1 100 Continue\r\n\r\n",
                "HELLO\r\n\r\n",
            })
    void incompleteResponseIsOneFailedAttempt(String response) throws IOException {
        assertOneFailedAttempt(firstResponse(response, false));
    }

    /** The request is not repeated automatically or with other credentials, whatever the response asks for. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 999 What\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1 500 Busy\r\nRetry-After: 0\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1 401 Who\r\nWWW-Authenticate: Basic realm=\"x\"\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1 407 Who\r\nProxy-Authenticate: Basic realm=\"x\"\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1 304 No\r\n\r\n",
            })
    void non2xxStatusIsOneFailedAttempt(String response) throws IOException {
        assertOneFailedAttempt(firstResponse(response, true));
    }

    private void assertOneFailedAttempt(RawTarget.Responder responder) throws IOException {
        try (RawTarget target = new RawTarget(responder)) {
            queue.put(text("an order"));
            configure(target.port(), Map.of());

            start("127.0.0.1");

            eventually(() -> queue.events().contains("accepted 1"));
            assertThat(queue.events()).containsExactly("failed 1", "accepted 1");
            assertThat(target.requests()).containsExactly("an order 1", "an order 2");
            assertThat(statistics(CONSUMER).failedMsgs()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 200 OK\r\n\r\nup to the end of the connection",
                "HTTP/1.0 200 OK\r\n\r\n",
                "HTTP/1.1 200 OK\r\nServer: Bär café\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1 201 Créé\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1 200", // the status code is complete
                "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 204 No Content\r\n\r\n",
                "HTTP/1.1 202 Accepted\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n",
                "HTTP/1.1 200 OK\r\nContent-Encoding: gzip\r\nContent-Length: 4\r\n\r\nnone",
            })
    void complete2xxResponseAcknowledgesTheMessage(String response) throws IOException {
        try (RawTarget target = new RawTarget(firstResponse(response, false))) {
            queue.put(text("an order"));
            configure(target.port(), Map.of());

            start("127.0.0.1");

            eventually(() -> !settled().isEmpty());
            assertThat(settled()).containsExactly("accepted 1");
        }
    }

    /** An extra response to one request must not be mistaken for the response to the next. */
    @Test
    void extraResponseDoesNotAcknowledgeTheNextMessage() throws IOException {
        try (RawTarget target = new RawTarget((nth, out) -> nth == 1
                ? write(out, OK + OK, true)
                : write(out, "HTTP/1.1 500 No\r\nContent-Length: 0\r\n\r\n", true))) {
            configure(target.port(), Map.of());
            start("127.0.0.1");
            queue.put(text("one"));
            eventually(() -> settled().contains("accepted 1"));

            queue.put(text("two"));

            eventually(() -> settled().size() >= 2);
            pushing.stop();
            assertThat(settled()).doesNotContain("accepted 2");
        }
    }

    @Test
    void closeAfterEachResponseLosesNoMessageAndCountsEveryAttempt() throws IOException {
        try (RawTarget target = new RawTarget((nth, out) -> write(out, OK, false))) {
            IntStream.rangeClosed(1, 50).forEach(n -> queue.put(text("m" + n)));
            configure(target.port(), Map.of());

            start("127.0.0.1");

            retryUntil(() ->
                    IntStream.rangeClosed(1, 50).allMatch(n -> queue.events().contains("accepted " + n)));
            assertThat(target.requests()).as("body and count").doesNotHaveDuplicates();
            assertThat(target.requests().size() + failures()).isGreaterThanOrEqualTo(50);
        }
    }

    private long failures() {
        return statistics(CONSUMER).failedMsgs();
    }

    @Test
    void endlessHeadersAreAbortedBeforeTheyExhaustMemory() throws IOException {
        assertEndlessResponseIsAborted("HTTP/1.1 200 OK\r\n", "X-More: and more\r\n", 30);
    }

    @Test
    void endlessHeaderLineIsAbortedBeforeItExhaustsMemory() throws IOException {
        assertEndlessResponseIsAborted("HTTP/1.1 200 OK\r\nX-More: ", "and more ", 30);
    }

    @Test
    void endlessBodyTimesOut() throws IOException {
        assertEndlessResponseIsAborted("HTTP/1.1 200 OK\r\n\r\n", "and more ", 1);
    }

    @Test
    void endlessInterimResponsesTimeOut() throws IOException {
        assertEndlessResponseIsAborted("", "HTTP/1.1 102 Processing\r\n\r\n", 1);
    }

    private void assertEndlessResponseIsAborted(String prefix, String repeatedText, long timeoutSeconds)
            throws IOException {
        String chunk = repeatedText.repeat(1 + 8_000 / repeatedText.length());
        AtomicLong bytesWritten = new AtomicLong();
        CountDownLatch ended = new CountDownLatch(1);
        RawTarget.Responder endless = (nth, out) -> {
            if (nth > 1) {
                return write(out, OK, true);
            }
            try {
                write(out, prefix, true);
                while (timeoutSeconds < 30 || bytesWritten.get() < EXCESSIVE_BYTES) {
                    write(out, chunk, true);
                    bytesWritten.addAndGet(chunk.length());
                }
                return false;
            } finally {
                ended.countDown();
            }
        };
        try (RawTarget target = new RawTarget(endless)) {
            queue.put(text("an order"));
            configure(target.port(), Map.of("maxPostWaitTime", timeoutSeconds));

            start("127.0.0.1");
            if (timeoutSeconds == 1) {
                eventually(() -> bytesWritten.get() > 0);
                advanceSeconds(1);
            }

            eventually(() -> queue.events().contains("accepted 1"));
            assertThat(queue.events()).containsExactly("failed 1", "accepted 1");
            eventually(() -> ended.getCount() == 0); // the broker closed the connection
            if (timeoutSeconds == 30) {
                assertThat(bytesWritten.get()).isLessThan(EXCESSIVE_BYTES / 10);
            }
        }
    }

    /** The message is larger than the socket buffers, so the write blocks. */
    @Test
    void postToATargetThatDoesNotReadTimesOut() throws IOException {
        try (java.net.ServerSocket stalled =
                new java.net.ServerSocket(0, 50, java.net.InetAddress.getLoopbackAddress())) {
            queue.put(text("x".repeat(29_000_000)));
            configure(stalled.getLocalPort(), Map.of("maxPostWaitTime", 1L));

            start("127.0.0.1");

            try (Socket connection = stalled.accept()) {
                assertThat(connection.getInputStream().read())
                        .as("the request has begun")
                        .isEqualTo('P');
                advanceSeconds(1);

                eventually(() -> !settled().isEmpty());
                assertThat(settled().get(0)).isEqualTo("failed 1");
                pushing.stop();
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            429 | X-No-Retry-After: 9                        | 5
            429 | Retry-After: soon                          | 5
            429 | Retry-After:                               | 5
            429 | Retry-After: 0                             | 1
            429 | Retry-After: 2                             | 2
            429 | Retry-After: 999999999999                  | 3600
            503 | Retry-After: 120                           | 120
            503 | Retry-After: Tue, 14 Nov 2023 22:14:00 GMT | 40
            503 | Retry-After: Mon, 13 Nov 2023 22:14:00 GMT | 1
            """)
    void aThrottlingTargetIsPausedAndCostsNoAttempt(int status, String header, int seconds) throws IOException {
        String response = "HTTP/1.1 " + status + " Wait\r\n" + header + "\r\nContent-Length: 0\r\n\r\n";
        try (RawTarget target = new RawTarget(firstResponse(response, true))) {
            queue.change(Map.of("maxRedelivery", 1));
            queue.put(text("one"));
            queue.put(text("two"));
            configure(target.port(), Map.of("retryDelay", 5L));
            start("127.0.0.1");
            eventually(() -> !settled().isEmpty());

            advanceSeconds(seconds - 1);
            assertThat(statistics(CONSUMER).inFlightMsgs()).isZero();
            assertThat(settled()).containsExactly("returned 1");
            assertThat(isAlarmActive()).isTrue();

            advanceSeconds(1);
            eventually(() -> statistics(CONSUMER).ackedMsgs() == 2);
            assertThat(target.requests()).containsExactly("one 1", "one 1", "two 1");
            assertThat(isAlarmActive()).isFalse();
        }
    }
}
