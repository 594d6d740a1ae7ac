package io.reprise.broker.it.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.SharedBroker;
import io.reprise.broker.it.suite.SuiteUsers;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringReader;
import java.lang.reflect.Method;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs the packaged command line client against the shared broker. A class loader saves starting a JVM for each call. */
public final class Cli {
    static final Path DISTRIBUTION = BrokerEar.file().getParent();
    private static final Method RUN = load();

    final Map<String, String> environment = new HashMap<>();

    /** A client for commands that need no broker. */
    public Cli() {}

    public Cli(String user) {
        environment.put("REPRISE_URL", SharedBroker.httpUri() + "/reprise");
        environment.put("REPRISE_USER", user);
        environment.put("REPRISE_PASSWORD", SuiteUsers.password(user));
    }

    /** A client for a server other than the shared one. */
    public static Cli at(URI server, String user, String password) {
        return new Cli()
                .with("REPRISE_URL", server.toString())
                .with("REPRISE_USER", user)
                .with("REPRISE_PASSWORD", password);
    }

    public record Result(int exitCode, String out, String err) {
        public String ok() {
            assertThat(exitCode).as(toString()).isZero();
            return out;
        }

        /** Returns the error, which must be a single line. */
        public String failed(int expectedCode) {
            assertThat(exitCode).as(toString()).isEqualTo(expectedCode);
            assertThat(err).startsWith("reprise: ").hasLineCount(1);
            return err;
        }
    }

    public Cli with(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    /** Splits {@code command} at spaces, and appends {@code more} unchanged. */
    public Result run(String command, String... more) {
        return run(new byte[0], new ByteArrayOutputStream(), command, more);
    }

    Result run(byte[] input, OutputStream out, String command, String... more) {
        String[] arguments =
                Stream.concat(Stream.of(command.split(" ")), Stream.of(more)).toArray(String[]::new);
        var err = new ByteArrayOutputStream();
        ClassLoader previous = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(RUN.getDeclaringClass().getClassLoader());
        try {
            int code = (int) RUN.invoke(null, arguments, environment, new ByteArrayInputStream(input), out, err);
            return new Result(
                    code, out instanceof ByteArrayOutputStream bytes ? bytes.toString(UTF_8) : "", err.toString(UTF_8));
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException(failure);
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }
    }

    public Result pipe(String input, String command) {
        return run(input.getBytes(UTF_8), new ByteArrayOutputStream(), command);
    }

    public JsonObject object(String command) {
        return Json.createReader(new StringReader(run(command, "--json").ok())).readObject();
    }

    public List<JsonObject> rows(String command) {
        return Json.createReader(new StringReader(run(command, "--json").ok()))
                .readArray()
                .getValuesAs(JsonObject.class);
    }

    private static Method load() {
        try {
            URL jar = DISTRIBUTION.resolve("server/reprise-cli.jar").toUri().toURL();
            return new URLClassLoader(new URL[] {jar}, ClassLoader.getPlatformClassLoader())
                    .loadClass("io.reprise.broker.cli.Reprise")
                    .getMethod(
                            "run",
                            String[].class,
                            Map.class,
                            InputStream.class,
                            OutputStream.class,
                            OutputStream.class);
        } catch (IOException | ReflectiveOperationException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
