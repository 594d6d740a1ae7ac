package io.reprise.broker.cli.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.model.build.BuildInfo;
import jakarta.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.hc.client5.http.ConnectTimeoutException;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.TlsSocketStrategy;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.TruncatedChunkException;
import org.apache.hc.core5.http.config.CharCodingConfig;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.http.io.entity.InputStreamEntity;
import org.apache.hc.core5.io.CloseMode;
import org.jspecify.annotations.Nullable;

/** Sends HTTP requests and maps every failure to a {@link CommandFailure}. It never repeats a request. */
public final class BrokerHttp implements AutoCloseable {
    /** A bulk action or an import answers only when it has finished, and an export may search long for a match. */
    private static final RequestConfig PATIENT =
            RequestConfig.custom().setResponseTimeout(30, TimeUnit.MINUTES).build();

    /** Loading the JVM's trusted certificates takes a quarter of a short command's time, so only a TLS connection does it. */
    private static final TlsSocketStrategy LAZY_TLS = (socket, host, port, attachment, context) ->
            DefaultClientTlsStrategy.createSystemDefault().upgrade(socket, host, port, attachment, context);

    private final String baseUrl;
    private final String authorization;
    private final boolean checksVersion;
    private final CloseableHttpClient client;

    /** Connects to a broker of this command's major version. */
    public BrokerHttp(String baseUrl, String authorization) {
        this(baseUrl, authorization, true);
    }

    /** For the installer, which also talks to the broker that it replaces. */
    public static BrokerHttp ofAnyVersion(String baseUrl, String authorization) {
        return new BrokerHttp(baseUrl, authorization, false);
    }

    private BrokerHttp(String baseUrl, String authorization, boolean checksVersion) {
        this.checksVersion = checksVersion;
        this.baseUrl = baseUrl;
        this.authorization = authorization;
        // Message properties travel as UTF-8 header values, which the JDK's client cannot send.
        var connections = ManagedHttpClientConnectionFactory.builder()
                .charCodingConfig(CharCodingConfig.custom().setCharset(UTF_8).build())
                .build();
        var timeouts = ConnectionConfig.custom()
                .setConnectTimeout(10, TimeUnit.SECONDS)
                .setSocketTimeout(30, TimeUnit.SECONDS)
                .setValidateAfterInactivity(1, TimeUnit.SECONDS)
                .build();
        client = HttpClients.custom()
                .useSystemProperties()
                .setConnectionManager(PoolingHttpClientConnectionManagerBuilder.create()
                        .useSystemProperties()
                        .setTlsSocketStrategy(LAZY_TLS)
                        .setConnectionFactory(connections)
                        .setDefaultConnectionConfig(timeouts)
                        .build())
                .setUserAgent(BuildInfo.COMMAND_AGENT + BuildInfo.current().version())
                .disableAutomaticRetries()
                .disableRedirectHandling()
                .disableCookieManagement()
                .build();
    }

    /** Accepts an address without a scheme or context path, and the address of the console. */
    public static String baseUrl(String address) {
        if (address.contains("@")) {
            throw ExitCode.USAGE.failure(
                    "The URL must not contain credentials. Set REPRISE_USER and REPRISE_PASSWORD.");
        }
        String invalid = "'" + address + "' is not a URL like http://host:8080/reprise.";
        try {
            URI uri = new URI((address.contains("://") ? "" : "http://") + address.strip());
            if (uri.getRawAuthority() == null
                    || uri.getPort() > 65535
                    || uri.getRawQuery() != null
                    || !String.valueOf(uri.getScheme()).matches("(?i)https?")
                    || !uri.getRawAuthority().matches("(\\[.+]|[^:]+)(:\\d{1,5})?")) {
                throw ExitCode.USAGE.failure(invalid);
            }
            String path = uri.getRawPath().replaceFirst("(/console|/SEMP/v2)?/*$", "");
            return uri.getScheme() + "://" + uri.getRawAuthority() + (path.isEmpty() ? "/reprise" : path);
        } catch (URISyntaxException malformed) {
            throw ExitCode.USAGE.failure(invalid);
        }
    }

    /** Encodes a path segment or query value. An empty one would address another resource. */
    public static String encode(String name) {
        if (name.isEmpty()) {
            throw ExitCode.USAGE.failure("A name must not be empty.");
        }
        return URLEncoder.encode(name, UTF_8).replace("+", "%20").replace(".", "%2E");
    }

    public JsonObject get(String path) {
        return send("GET", path, Map.of(), null).json();
    }

    public JsonObject delete(String path) {
        return send("DELETE", path, Map.of(), null).json();
    }

    public JsonObject send(String method, String path, Map<String, ?> fields) {
        return send(
                        method,
                        path,
                        Map.of("Content-Type", "application/json"),
                        Fields.object(fields).toString().getBytes(UTF_8))
                .json();
    }

    public Response send(String method, String path, Map<String, String> headers, byte @Nullable [] body) {
        HttpUriRequestBase request = request(method, path);
        headers.forEach(request::addHeader);
        if (body != null) {
            request.setEntity(new ByteArrayEntity(body, null));
            request.setConfig(PATIENT);
        }
        try {
            return client.execute(request, response -> read(request, response));
        } catch (IOException failure) {
            throw connectionFailure(failure, !method.equals("GET"));
        }
    }

    /**
     * Posts a body once the broker has accepted the credentials. It is chunked, because Undertow rejects a declared length
     * above {@code max-post-size} before the broker can raise that limit.
     */
    public JsonObject upload(String path, InputStream body) {
        HttpUriRequestBase request = request("POST", path);
        request.setEntity(new InputStreamEntity(body, ContentType.APPLICATION_OCTET_STREAM));
        request.setConfig(
                RequestConfig.copy(PATIENT).setExpectContinueEnabled(true).build());
        try {
            return client.execute(request, response -> read(request, response)).json();
        } catch (IOException failure) {
            throw connectionFailure(failure, true);
        }
    }

    /** Passes on a response's warning and then each of its lines, and fails if the response is incomplete. */
    public void download(String path, Consumer<String> warnings, Consumer<String> reader) {
        HttpUriRequestBase request = request("GET", path);
        request.setConfig(PATIENT);
        readLines(request, warnings, line -> {
            reader.accept(line);
            return true;
        });
    }

    /** Passes each line of a stream to the reader until it returns false. */
    public void stream(String path, Predicate<String> reader) {
        if (readLines(request("GET", path), warning -> {}, reader)) {
            throw ExitCode.UNAVAILABLE.failure("The broker ended the stream.");
        }
    }

    /** Returns whether the response ended before the reader returned false. */
    private boolean readLines(HttpUriRequestBase request, Consumer<String> warnings, Predicate<String> reader) {
        try {
            ClassicHttpResponse response = client.executeOpen(null, request, null);
            if (response.getCode() != 200) {
                throw read(request, response).failure();
            }
            checkVersion(response);
            for (var warning : response.getHeaders("Reprise-Warning")) {
                warnings.accept(warning.getValue());
            }
            var lines = new BufferedReader(
                    new InputStreamReader(response.getEntity().getContent(), UTF_8));
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (!reader.test(line)) {
                    return false;
                }
            }
            return true;
        } catch (ConnectionClosedException | TruncatedChunkException incomplete) {
            throw ExitCode.UNAVAILABLE.failure(
                    "The response from " + baseUrl + " is incomplete. See the broker's log.");
        } catch (IOException failure) {
            throw connectionFailure(failure, false);
        } finally {
            // Closing the response would read the endless stream to its end.
            request.cancel();
        }
    }

    private HttpUriRequestBase request(String method, String path) {
        var request = new HttpUriRequestBase(method, URI.create(baseUrl + path));
        request.addHeader("Authorization", authorization);
        return request;
    }

    private Response read(HttpUriRequestBase request, ClassicHttpResponse response) throws IOException {
        var tag = response.getFirstHeader("ETag");
        String body =
                response.getEntity() == null ? "" : new String(EntityUtils.toByteArray(response.getEntity()), UTF_8);
        if (changedNothing(request, response.getCode()) && body.startsWith("{")) {
            checkVersion(response);
        }
        return new Response(baseUrl, request.getPath(), response.getCode(), tag == null ? "" : tag.getValue(), body);
    }

    /** A change that a broker has accepted must not be reported as failed. Other refusals than these may come from a proxy. */
    private static boolean changedNothing(HttpUriRequestBase request, int status) {
        return status == 400
                || status == 404
                || (status == 200
                        && (request.getMethod().equals("GET")
                                || request.getPath().contains("dryRun=true")));
    }

    /** Brokers before 2.0 do not send the header. Minor versions may differ, as they do during a rolling upgrade. */
    private void checkVersion(ClassicHttpResponse response) {
        var header = response.getFirstHeader(BuildInfo.MAJOR_VERSION_HEADER);
        String broker = header == null ? "1" : header.getValue();
        String own = Integer.toString(BuildInfo.current().majorVersion());
        if (checksVersion && !broker.equals(own)) {
            throw ExitCode.UNAVAILABLE.failure("The broker at " + baseUrl + " is of release " + broker
                    + ".x, but this command is for " + own + ".x. Use the command of the broker's release.");
        }
    }

    private CommandFailure connectionFailure(IOException failure, boolean changesState) {
        String cause = String.valueOf(failure.getMessage()).replaceFirst("^Connect to .* failed: ", "");
        boolean unsent = failure instanceof ConnectException
                || failure instanceof ConnectTimeoutException
                || failure instanceof UnknownHostException
                || failure instanceof NoRouteToHostException
                || failure instanceof SSLHandshakeException
                || failure instanceof SSLPeerUnverifiedException;
        return changesState && !unsent
                ? ExitCode.UNKNOWN.failure(
                        "The connection to " + baseUrl + " failed, and the request may have taken effect: " + cause)
                : ExitCode.UNAVAILABLE.failure("Cannot reach " + baseUrl + ": " + cause);
    }

    @Override
    public void close() {
        client.close(CloseMode.IMMEDIATE);
    }
}
