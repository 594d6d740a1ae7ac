package io.reprise.broker.web;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** An HTTP client that authenticates as one user. Headers are passed as alternating names and values. */
public final class HttpCalls {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private final URI root;
    private final String user;

    public HttpCalls(URI root, String user) {
        this.root = root;
        this.user = user;
    }

    public URI root() {
        return root;
    }

    /** Returns this user's {@code Authorization} header. */
    public String authorization() {
        byte[] bytes = (user + ":" + RoleUsers.PASSWORD).getBytes(StandardCharsets.UTF_8);
        return "Basic " + Base64.getEncoder().encodeToString(bytes);
    }

    public TestResponse get(String path, String... headers) {
        return call("GET", path, BodyPublishers.noBody(), headers);
    }

    public TestResponse delete(String path, String... headers) {
        return call("DELETE", path, BodyPublishers.noBody(), headers);
    }

    /** Sends JSON in which single quotes stand for double quotes. */
    public TestResponse json(String method, String path, String json, String... headers) {
        String[] all = new String[headers.length + 2];
        all[0] = "Content-Type";
        all[1] = "application/json";
        System.arraycopy(headers, 0, all, 2, headers.length);
        return call(method, path, BodyPublishers.ofString(json.replace('\'', '"')), all);
    }

    public TestResponse post(String path, String body, String... headers) {
        return call("POST", path, BodyPublishers.ofString(body), headers);
    }

    public TestResponse call(String method, String path, BodyPublisher body, String... headers) {
        return call(user + ":" + RoleUsers.PASSWORD, method, path, body, headers);
    }

    /** Sends a request with the given {@code user:password}, or without credentials if the string is empty. */
    public TestResponse call(String credentials, String method, String path, BodyPublisher body, String... headers) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(root + path)).method(method, body);
        if (headers.length > 0) {
            request.headers(headers);
        }
        if (!credentials.isEmpty()) {
            byte[] bytes = credentials.getBytes(StandardCharsets.UTF_8);
            request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(bytes));
        }
        try {
            return new TestResponse(CLIENT.send(request.build(), BodyHandlers.ofString()));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }

    /** Sends a request as written, which the JDK client would refuse or correct, and returns the whole response. */
    public String raw(String method, String path, String... headerLines) throws IOException {
        try (Socket socket = new Socket(root.getHost(), root.getPort())) {
            String head = method + " " + root.getPath() + path + " HTTP/1.1\r\nAuthorization: " + authorization()
                    + "\r\n" + String.join("\r\n", headerLines) + "\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(head.getBytes(StandardCharsets.UTF_8));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Returns a client for the same user at the server's root. */
    public HttpCalls atServerRoot() {
        return new HttpCalls(root.resolve("/"), user);
    }
}
