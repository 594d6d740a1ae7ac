package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.argument.Durations;
import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.endpoint.Endpoint;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A pause of delivery. It ends when it is closed, on Ctrl-C, or at its limit, which the broker enforces. */
final class Pause implements AutoCloseable {

    static final Duration DEFAULT_LIMIT = Duration.ofMinutes(1);

    private static final String PAUSES = "/deliveryPauses";
    private static final Duration NOTE_AFTER = Duration.ofSeconds(2);
    private static final long REFRESH_MILLIS = 20;

    private final Session session;
    private final long endNanos;
    private final Thread onExit = new Thread(this::resume, "resume delivery");
    private final JsonObject started;

    static final class Limit implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            Duration limit = Durations.parse(text);
            if (limit.toSeconds() < 1 || limit.compareTo(Duration.ofHours(1)) > 0) {
                throw new TypeConversionException("'" + text + "' is not between 1s and 1h");
            }
            return limit;
        }
    }

    /** @param endpoints none for all durable endpoints */
    Pause(Session session, List<Endpoint> endpoints, Duration limit) {
        this.session = session;
        this.endNanos = System.nanoTime() + limit.toNanos();
        Map<String, Object> request = Endpoint.request(endpoints);
        request.put("timeout", limit.plusMillis(999).toSeconds());
        this.started = Fields.child(
                session.warn(session.http().send("POST", session.semp().path("action", PAUSES), request)), "data");
        Runtime.getRuntime().addShutdownHook(onExit);
    }

    String id() {
        return Fields.text(started, "deliveryPauseId");
    }

    Duration remaining() {
        return Duration.ofNanos(endNanos - System.nanoTime());
    }

    /** Waits until the endpoints' open transactions have ended. */
    void awaitDrained() throws InterruptedException {
        JsonObject state = started;
        long noteNanos = System.nanoTime() + NOTE_AFTER.toNanos();
        boolean noted = false;
        while (!Fields.text(state, "state").equals("paused")) {
            String waitingFor = Fields.text(state, "waitingFor");
            if (!noted && !waitingFor.isEmpty() && System.nanoTime() - noteNanos > 0) {
                session.terminal().note("Waiting: " + waitingFor);
                noted = true;
            }
            Thread.sleep(REFRESH_MILLIS);
            try {
                state = Fields.child(session.http().get(path()), "data");
            } catch (CommandFailure failure) {
                throw failure.exitCode() != ExitCode.NOT_FOUND
                        ? failure
                        : ExitCode.FAILED.failure("The wait for open transactions ended with "
                                + Fields.messages(state, "openMsgCount") + " still unacknowledged or in doubt. "
                                + (waitingFor.isEmpty()
                                        ? "See " + session.mention("queue show")
                                        : waitingFor + " See " + session.mention("status"))
                                + ", or raise --timeout.");
            }
        }
    }

    private String path() {
        return session.semp().path("action", PAUSES + "/" + BrokerHttp.encode(id()));
    }

    private void resume() {
        try {
            session.http().delete(path());
        } catch (CommandFailure failure) {
            if (failure.exitCode() != ExitCode.NOT_FOUND) {
                session.terminal().note("Warning: the pause may last until its time-out. " + failure.getMessage());
            }
        }
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(onExit);
        } catch (IllegalStateException exiting) {
            return;
        }
        resume();
    }
}
