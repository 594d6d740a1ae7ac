package io.reprise.broker.it.push;

import com.sun.net.httpserver.HttpServer;
import io.reprise.broker.it.process.JavaProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * A webhook target in a separate JVM, which tests kill. It writes each request to a file before it responds with 200.
 */
final class WebhookTargetProcess implements AutoCloseable {
    private static final String READY_LINE = "listens";

    private final JavaProcess process;

    private WebhookTargetProcess(JavaProcess process) {
        this.process = process;
    }

    /** Starts the process, and waits until it is listening. */
    static WebhookTargetProcess start(int port, Path receivedFile) throws IOException {
        JavaProcess process = JavaProcess.start(
                List.of("-Xmx64m", "-XX:TieredStopAtLevel=1"),
                WebhookTargetProcess.class,
                List.of(String.valueOf(port), receivedFile.toString()));
        process.awaitLine(READY_LINE);
        return new WebhookTargetProcess(process);
    }

    /** Returns one line per received request, with its body and delivery count. */
    static List<String> lines(Path receivedFile) {
        try {
            return Files.exists(receivedFile) ? Files.readAllLines(receivedFile) : List.of();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @Override
    public void close() {
        process.close();
    }

    public static void main(String[] args) throws IOException {
        Path receivedFile = Path.of(args[1]);
        HttpServer server = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(args[0])), 50);
        server.createContext("/", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            String count = exchange.getRequestHeaders().getFirst("Reprise-Delivery-Count");
            Files.writeString(
                    receivedFile, body + " " + count + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        System.out.println(READY_LINE);
    }
}
