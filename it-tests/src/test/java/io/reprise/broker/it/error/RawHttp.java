package io.reprise.broker.it.error;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sends requests as raw bytes over a socket, so that no client library corrects them. Not thread-safe. */
final class RawHttp implements AutoCloseable {
    /** After this time, the server is assumed not to respond at all. */
    private static final int TIMEOUT_MILLIS = 60_000;

    private final String host;
    private final int port;
    private @Nullable Socket socket;
    private @Nullable InputStream in;

    RawHttp(String host, int port) {
        this.host = host;
        this.port = port;
    }

    /**
     * A response.
     *
     * @param status 0 if the server closed the connection instead
     */
    record Reply(int status, Map<String, String> headers, String body) {
        static final Reply CLOSED = new Reply(0, Map.of(), "");

        String header(String name) {
            return headers.getOrDefault(name.toLowerCase(Locale.ROOT), "");
        }
    }

    /**
     * Sends one request and reads its response. Connections are reused, except for a request with framing headers. That
     * gets its own connection, whose output is shut down to mark the request's end.
     */
    Reply send(MutatedRequest request) throws IOException {
        if (request.hasFramingHeaders()) {
            close();
        }
        boolean fresh = socket == null;
        try {
            Reply reply = exchange(request);
            if (request.hasFramingHeaders()) {
                close();
            }
            return reply;
        } catch (SocketTimeoutException timeout) {
            throw new AssertionError("no answer within " + TIMEOUT_MILLIS + " ms: " + request, timeout);
        } catch (IOException failure) {
            close();
            return fresh ? Reply.CLOSED : send(request);
        }
    }

    private Reply exchange(MutatedRequest request) throws IOException {
        Socket connection = socket;
        InputStream input = in;
        if (connection == null || input == null) {
            connection = new Socket(host, port);
            connection.setSoTimeout(TIMEOUT_MILLIS);
            connection.setTcpNoDelay(true);
            input = new BufferedInputStream(connection.getInputStream());
            socket = connection;
            in = input;
        }
        connection.getOutputStream().write(request.bytes());
        connection.getOutputStream().flush();
        if (request.hasFramingHeaders()) {
            connection.shutdownOutput();
        }
        Reply reply = read(request.verb(), input);
        if (reply.header("Connection").equalsIgnoreCase("close")) {
            close();
        }
        return reply;
    }

    private static Reply read(String verb, InputStream in) throws IOException {
        String statusLine = readLine(in);
        Map<String, String> headers = new HashMap<>();
        for (String header = readLine(in); !header.isEmpty(); header = readLine(in)) {
            int colon = header.indexOf(':');
            headers.put(
                    header.substring(0, colon).toLowerCase(Locale.ROOT),
                    header.substring(colon + 1).trim());
        }
        int status = Integer.parseInt(statusLine.split(" ")[1]);
        if (status == 100) {
            return read(verb, in);
        }
        boolean empty = verb.equals("HEAD") || status == 204 || status == 304;
        return new Reply(status, headers, empty ? "" : new String(readBody(in, headers), StandardCharsets.UTF_8));
    }

    private static byte[] readBody(InputStream in, Map<String, String> headers) throws IOException {
        if (headers.getOrDefault("transfer-encoding", "").equalsIgnoreCase("chunked")) {
            ByteArrayOutputStream body = new ByteArrayOutputStream();
            for (int size = chunkSize(in); size > 0; size = chunkSize(in)) {
                body.write(in.readNBytes(size));
                readLine(in);
            }
            readLine(in);
            return body.toByteArray();
        }
        return in.readNBytes(Integer.parseInt(headers.getOrDefault("content-length", "0")));
    }

    private static int chunkSize(InputStream in) throws IOException {
        return Integer.parseInt(readLine(in).split(";")[0].trim(), 16);
    }

    private static String readLine(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException();
            }
            line.write(next);
        }
        return line.toString(StandardCharsets.ISO_8859_1).stripTrailing();
    }

    @Override
    public void close() throws IOException {
        if (socket != null) {
            socket.close();
            socket = null;
            in = null;
        }
    }
}
