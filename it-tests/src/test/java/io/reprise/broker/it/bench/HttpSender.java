package io.reprise.broker.it.bench;

import io.reprise.broker.it.server.ApplicationUser;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;

/** Posts messages of 1 KiB over a persistent connection. This client needs less CPU than {@code java.net.http}. */
final class HttpSender implements Load.Step {
    static {
        // The default keeps only five idle connections.
        System.setProperty("http.maxConnections", "64");
    }

    private static final int TIMEOUT_MILLIS = 60_000;

    private final URI address;
    private final String contentType;
    private final byte[] body;
    private final int messages;
    private final String authorization;

    static HttpSender single(URI server, String queue) {
        return bytesTo(server.resolve("/reprise/rest/v1/default/QUEUE/" + queue));
    }

    static HttpSender bytesTo(URI address) {
        return new HttpSender(address, "application/octet-stream", new byte[Sender.BODY_BYTES], 1);
    }

    /** Sends several text messages in each request. */
    static HttpSender batch(URI server, String queue, int messages) {
        String message =
                "{\"destination\":\"/QUEUE/%s\",\"body\":\"%s\"}".formatted(queue, "x".repeat(Sender.BODY_BYTES));
        String json = "{\"messages\":[" + String.join(",", Collections.nCopies(messages, message)) + "]}";
        return new HttpSender(
                server.resolve("/reprise/rest/v1/default"),
                "application/json",
                json.getBytes(StandardCharsets.UTF_8),
                messages);
    }

    private HttpSender(URI address, String contentType, byte[] body, int messages) {
        this.address = address;
        this.contentType = contentType;
        this.body = body;
        this.messages = messages;
        ApplicationUser user = BenchServer.USER;
        authorization = "Basic "
                + Base64.getEncoder()
                        .encodeToString((user.name() + ":" + user.password()).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public int run() throws IOException {
        HttpURLConnection request = (HttpURLConnection) address.toURL().openConnection();
        request.setRequestProperty("Authorization", authorization);
        request.setRequestProperty("Content-Type", contentType);
        request.setRequestProperty("Accept", "application/json");
        request.setReadTimeout(TIMEOUT_MILLIS);
        request.setDoOutput(true);
        request.getOutputStream().write(body);
        try (InputStream answer = request.getInputStream()) {
            answer.transferTo(OutputStream.nullOutputStream());
        }
        return messages;
    }
}
