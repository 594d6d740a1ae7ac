package io.reprise.broker.web.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.json.StrictJson;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLEncoder;
import java.util.Map;
import java.util.stream.Collectors;

/** Requests to an OpenID provider, with the JVM's proxy settings and trust store. No exception quotes a response, which may hold tokens. */
final class ProviderHttp {
    private static final int TIMEOUT_MILLIS = 4_000;
    private static final int MAX_RESPONSE_BYTES = 1_000_000;

    /** @param json empty if the body is not a JSON object */
    record Response(int status, JsonObject json) {}

    private ProviderHttp() {}

    static JsonObject get(String url) throws IOException {
        Response response = read(open(url));
        if (response.status() != HttpURLConnection.HTTP_OK || response.json().isEmpty()) {
            throw new IOException(url + " answered " + response.status() + ", without the expected JSON");
        }
        return response.json();
    }

    static Response post(String url, Map<String, String> headers, Map<String, String> form) throws IOException {
        HttpURLConnection connection = open(url);
        headers.forEach(connection::setRequestProperty);
        connection.setRequestProperty("Content-Type", "application/x-www-form-urlencoded");
        connection.setInstanceFollowRedirects(false);
        connection.setDoOutput(true);
        try (OutputStream body = connection.getOutputStream()) {
            body.write(encode(form).getBytes(UTF_8));
        }
        return read(connection);
    }

    static String encode(Map<String, String> form) {
        return form.entrySet().stream()
                .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), UTF_8))
                .collect(Collectors.joining("&"));
    }

    static String requireUrl(String url) throws MalformedURLException {
        if (!url.matches("(?i)https?://.+")) {
            throw new MalformedURLException("'" + url + "' is not an HTTP URL");
        }
        return url;
    }

    private static HttpURLConnection open(String url) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) new URL(requireUrl(url)).openConnection();
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        connection.setRequestProperty("Accept", "application/json, */*;q=0.1");
        return connection;
    }

    private static Response read(HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        try (InputStream body = status < HttpURLConnection.HTTP_BAD_REQUEST
                ? connection.getInputStream()
                : connection.getErrorStream()) {
            return new Response(
                    status,
                    body == null
                            ? JsonValue.EMPTY_JSON_OBJECT
                            : StrictJson.parse(body.readNBytes(MAX_RESPONSE_BYTES), "the response"));
        } catch (BrokerException notJson) {
            return new Response(status, JsonValue.EMPTY_JSON_OBJECT);
        }
    }
}
