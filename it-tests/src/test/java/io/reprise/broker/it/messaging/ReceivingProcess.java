package io.reprise.broker.it.messaging;

import io.reprise.broker.it.process.JavaProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An HTTP client in a separate JVM. It receives one message, prints it, and holds it until the process is killed. */
final class ReceivingProcess implements AutoCloseable {
    private static final String HELD_PREFIX = "holds ";
    private static final Pattern CONSUMER = Pattern.compile("\"consumerId\":\"([^\"]+)\"");
    private static final Pattern MESSAGE =
            Pattern.compile("\"deliveryCount\":(\\d+),\"redelivered\":(\\w+),.*\"body\":\"([^\"]*)\"");

    private final JavaProcess process;
    private final String held;

    private ReceivingProcess(JavaProcess process, String held) {
        this.process = process;
        this.held = held;
    }

    /**
     * Starts the process, and waits until it holds a message.
     *
     * @param consumers the URI of the endpoint's consumers
     * @param options the consumer's options, as JSON
     */
    static ReceivingProcess start(URI consumers, String authorization, String options) throws IOException {
        JavaProcess process = JavaProcess.start(
                List.of("-Xmx64m", "-XX:TieredStopAtLevel=1"),
                ReceivingProcess.class,
                List.of(consumers.toString(), authorization, options));
        return new ReceivingProcess(process, process.awaitLine(HELD_PREFIX));
    }

    /** Returns the body, delivery count and redelivered flag of the held message, for example {@code a 1 false}. */
    String held() {
        return held;
    }

    @Override
    public void close() {
        process.close();
    }

    /** The arguments are the URI of the consumers, the {@code Authorization} header and the options. */
    public static void main(String[] args) throws IOException, InterruptedException {
        HttpClient http = HttpClient.newHttpClient();
        String received;
        // On a slow machine, the consumer's idle timeout can expire before its first receive. That does not count as an
        // attempt.
        do {
            String created = post(http, args[0], args[1], args[2]);
            String consumer = args[0] + "/" + find(CONSUMER, created).group(1);
            received = post(http, consumer + "/messages", args[1], "{\"max\":1,\"wait\":\"PT1M\"}");
        } while (received.contains("not-found") || received.contains("consumer-ended"));
        Matcher message = find(MESSAGE, received);
        System.out.println(HELD_PREFIX + message.group(3) + " " + message.group(1) + " " + message.group(2));
        System.out.flush();
        // Wait to be killed. Standard input ends if the parent process exits first.
        while (System.in.read() >= 0) {}
    }

    private static String post(HttpClient http, String address, String authorization, String json)
            throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(URI.create(address))
                        .header("Authorization", authorization)
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(json))
                        .build(),
                BodyHandlers.ofString());
        return response.body();
    }

    private static Matcher find(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        if (!matcher.find()) {
            throw new IllegalStateException(text);
        }
        return matcher;
    }
}
