package io.reprise.broker.it.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;

/** Receives spans by OTLP over HTTP on the loopback interface. The field numbers are those of OTLP's {@code trace.proto}. */
final class Collector implements AutoCloseable {
    private static final List<String> KINDS = List.of("", "INTERNAL", "SERVER", "CLIENT", "PRODUCER", "CONSUMER");

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
    private final List<Span> spans = new CopyOnWriteArrayList<>();

    record Span(
            String service,
            String traceId,
            String id,
            String parentId,
            String name,
            String kind,
            Map<String, String> attributes,
            List<String> linkedIds,
            String error) {}

    Collector() throws IOException {
        server.createContext("/", exchange -> {
            boolean gzip = "gzip".equals(exchange.getRequestHeaders().getFirst("Content-Encoding"));
            byte[] request =
                    (gzip ? new GZIPInputStream(exchange.getRequestBody()) : exchange.getRequestBody()).readAllBytes();
            if (exchange.getRequestURI().getPath().endsWith("/v1/traces")) {
                new Field(0, request, 0).all(1).forEach(this::add);
            }
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    List<Span> spans(String traceId) {
        return spans.stream().filter(span -> span.traceId().equals(traceId)).toList();
    }

    private void add(Field resourceSpans) {
        String service = attributes(resourceSpans.first(1).all(1)).getOrDefault("service.name", "");
        resourceSpans.all(2).stream()
                .flatMap(scope -> scope.all(2).stream())
                .forEach(span -> spans.add(new Span(
                        service,
                        span.first(1).hex(),
                        span.first(2).hex(),
                        span.first(4).hex(),
                        span.first(5).text(),
                        KINDS.get((int) span.first(6).value),
                        attributes(span.all(9)),
                        span.all(13).stream().map(link -> link.first(2).hex()).toList(),
                        span.first(15).first(2).text())));
    }

    private static Map<String, String> attributes(List<Field> pairs) {
        return pairs.stream()
                .collect(Collectors.toMap(
                        pair -> pair.first(1).text(),
                        pair -> pair.first(2).first(1).text()));
    }

    @Override
    public void close() {
        server.stop(0);
    }

    /** A field of a Protocol Buffers message. */
    private static final class Field {
        private final long number;
        private final byte[] bytes;
        private final long value;

        Field(long number, byte[] bytes, long value) {
            this.number = number;
            this.bytes = bytes;
            this.value = value;
        }

        List<Field> all(int wanted) {
            List<Field> fields = new ArrayList<>();
            for (ByteBuffer in = ByteBuffer.wrap(bytes); in.hasRemaining(); ) {
                long tag = varint(in);
                int type = (int) tag & 7;
                byte[] content = new byte
                        [switch (type) {
                            case 1 -> 8;
                            case 2 -> (int) varint(in);
                            case 5 -> 4;
                            default -> 0;
                        }];
                in.get(content);
                fields.add(new Field(tag >> 3, content, type == 0 ? varint(in) : 0));
            }
            return fields.stream().filter(field -> field.number == wanted).toList();
        }

        Field first(int wanted) {
            return all(wanted).stream().findFirst().orElse(new Field(wanted, new byte[0], 0));
        }

        String text() {
            return new String(bytes, UTF_8);
        }

        String hex() {
            return HexFormat.of().formatHex(bytes);
        }

        private static long varint(ByteBuffer in) {
            byte next = in.get();
            return next < 0 ? (next & 0x7F) | (varint(in) << 7) : next;
        }
    }
}
