package io.reprise.broker.it.junit.driver;

import io.reprise.broker.model.delivery.DeathReason;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One call of a {@link BrokerDriver} method. A failure reaches the test in the same form, whether the broker is embedded or not. */
public record DriverCall(String method, List<Object> arguments) implements Serializable {
    /** The system property of the server that holds the secret of a run, and the header that must repeat it. */
    public static final String SECRET = "reprise.test.secret";

    /** The name of the deployment that receives the calls. */
    public static final String AGENT = "reprise-test-agent";

    private static final ObjectInputFilter ALLOWED_CLASSES = ObjectInputFilter.Config.createFilter(
            "maxdepth=20;java.lang.*;java.util.*;java.time.*;io.reprise.broker.it.junit.driver.*;"
                    + DeathReason.class.getName() + ";!*");

    /** The call's result, or why it failed. */
    public record Reply(@Nullable Object result, @Nullable String failure) implements Serializable {}

    /** Returns a driver that passes each call to the transport, and throws {@link IllegalStateException} if it fails. */
    public static BrokerDriver driver(Function<DriverCall, Reply> transport) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            Reply reply = transport.apply(
                    new DriverCall(method.getName(), arguments == null ? List.of() : List.of(arguments)));
            if (reply.failure() != null) {
                throw new IllegalStateException(reply.failure());
            }
            return reply.result();
        };
        return (BrokerDriver) Proxy.newProxyInstance(
                BrokerDriver.class.getClassLoader(), new Class<?>[] {BrokerDriver.class}, handler);
    }

    /** Returns a driver for the broker of a server on this machine. */
    public static BrokerDriver remoteDriver(int httpPort, String secret) {
        URI agent = URI.create("http://127.0.0.1:" + httpPort + "/" + AGENT + "/");
        return driver(call -> call.post(agent, secret));
    }

    private Reply post(URI agent, String secret) {
        try {
            HttpURLConnection http = (HttpURLConnection) agent.toURL().openConnection(java.net.Proxy.NO_PROXY);
            http.setRequestProperty(SECRET, secret);
            http.setRequestProperty("Content-Type", "application/octet-stream");
            http.setReadTimeout((int) Duration.ofMinutes(5).toMillis());
            http.setDoOutput(true);
            write(this, http.getOutputStream());
            return read(http.getInputStream(), Reply.class);
        } catch (IOException failure) {
            throw new UncheckedIOException("The test server did not answer " + method + ": " + failure, failure);
        }
    }

    public Reply run(BrokerDriver driver) {
        Method target = Arrays.stream(BrokerDriver.class.getMethods())
                .filter(declared -> declared.getName().equals(method))
                .findFirst()
                .orElseThrow();
        try {
            return new Reply(target.invoke(driver, arguments.toArray()), null);
        } catch (ReflectiveOperationException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            return new Reply(null, Objects.requireNonNullElse(cause.getMessage(), cause.toString()));
        }
    }

    /** Writes a call or a reply, and closes the stream. */
    public static void write(Serializable value, OutputStream out) throws IOException {
        try (ObjectOutputStream objects = new ObjectOutputStream(out)) {
            objects.writeObject(value);
        }
    }

    /** Reads a call or a reply, and closes the stream. */
    public static <T> T read(InputStream in, Class<T> type) throws IOException {
        try (ObjectInputStream objects = new ObjectInputStream(in)) {
            objects.setObjectInputFilter(ALLOWED_CLASSES);
            return type.cast(objects.readObject());
        } catch (ClassNotFoundException e) {
            throw new IOException(e);
        }
    }
}
