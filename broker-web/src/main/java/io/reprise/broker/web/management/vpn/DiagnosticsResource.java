package io.reprise.broker.web.management.vpn;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorText;
import io.reprise.broker.model.settings.SystemProperties;
import io.reprise.broker.model.spi.management.DatabaseLatency;
import io.reprise.broker.model.spi.management.DatabaseSettings;
import io.reprise.broker.model.spi.management.ServerHooks;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.SempResponses;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes this server's JVM, threads and database (docs/operations.md). */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class DiagnosticsResource extends EngineResource {
    private static final int MAX_THREADS = 2_000;
    private static final int MAX_FRAMES = 100;

    /** Only these of the platform, because other system properties may hold passwords. */
    private static final Pattern REPORTED_PROPERTIES = Pattern.compile(
            "java\\.(version|vendor|vm\\.name)|os\\.(name|version|arch)|user\\.timezone|jboss\\.node\\.name");

    @GET
    @Path("monitor/diagnostics")
    @RolesAllowed(Roles.ADMIN)
    public Response read(@BeanParam VpnCall call) {
        call.semp().requireNoParameters();
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("processorCount", Runtime.getRuntime().availableProcessors());
        data.put("maxHeapBytes", Runtime.getRuntime().maxMemory());
        data.put("systemProperties", systemProperties());
        data.put("threads", threads());
        data.put("serverHooks", ServerHooks.of(broker()).results());
        try {
            data.put("databaseSettings", DatabaseSettings.of(broker()).read());
        } catch (BrokerException outage) {
            return SempResponses.done(
                    call.semp(),
                    data,
                    List.of("The database's settings cannot be read: "
                            + outage.code().slug()));
        }
        return SempResponses.done(call.semp(), data);
    }

    @GET
    @Path("monitor/databaseLatency")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response latency(@BeanParam VpnCall call) {
        call.semp().requireNoParameters();
        DatabaseLatency latency = DatabaseLatency.Probe.of(broker()).measure();
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("roundTripMicros", TimeUnit.MICROSECONDS.convert(latency.roundTrip()));
        data.put("flushMicros", TimeUnit.MICROSECONDS.convert(latency.flush()));
        return SempResponses.done(call.semp(), data);
    }

    private static Map<String, String> systemProperties() {
        Map<String, String> values = new TreeMap<>(SystemProperties.report(System.getProperties()));
        System.getProperties().stringPropertyNames().stream()
                .filter(REPORTED_PROPERTIES.asMatchPredicate())
                .forEach(name -> values.put(name, System.getProperty(name, "")));
        return values;
    }

    private static String threads() {
        return Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, MAX_FRAMES))
                .map(DiagnosticsResource::describe)
                .collect(ErrorText.joiningFirst(MAX_THREADS, "\n"));
    }

    private static String describe(ThreadInfo thread) {
        return "\"" + thread.getThreadName() + "\" " + thread.getThreadState()
                + (thread.getLockName() == null ? "" : " on " + thread.getLockName())
                + (thread.getLockOwnerName() == null ? "" : " owned by \"" + thread.getLockOwnerName() + "\"")
                + Stream.of(thread.getStackTrace())
                        .map(frame -> "\n\tat " + frame)
                        .collect(Collectors.joining()) + "\n";
    }
}
