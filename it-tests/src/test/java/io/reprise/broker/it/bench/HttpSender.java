package io.reprise.broker.it.bench;

import io.reprise.broker.it.server.ApplicationUser;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Posts 1 KiB to a queue over a persistent connection. This client needs less CPU than {@code java.net.http}. */
final class HttpSender implements Load.Step {
    static {
        // The default keeps only five idle connections.
        System.setProperty("http.maxConnections", "64");
    }

    private static final int TIMEOUT_MILLIS = 60_000;

    private final byte[] body = new byte[Sender.BODY_BYTES];
    private final URI address;
    private final String authorization;

    HttpSender(URI server, String queue, ApplicationUser user) {
        address = server.resolve("/reprise/rest/v1/default/QUEUE/" + queue);
        authorization = "Basic "
                + Base64.getEncoder()
                        .encodeToString((user.name() + ":" + user.password()).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public int run() throws IOException {
        HttpURLConnection request = (HttpURLConnection) address.toURL().openConnection();
        request.setRequestProperty("Authorization", authorization);
        request.setRequestProperty("Content-Type", "application/octet-stream");
        request.setRequestProperty("Accept", "application/json");
        request.setReadTimeout(TIMEOUT_MILLIS);
        request.setDoOutput(true);
        request.getOutputStream().write(body);
        try (InputStream answer = request.getInputStream()) {
            answer.transferTo(OutputStream.nullOutputStream());
        }
        return 1;
    }
}
