package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.model.spi.management.BacklogFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps the server's {@link BacklogFile} up to date. A failed write throws, and the next run repeats it. Thread-safe. */
final class BacklogRecorder {
    static final int MAX_ENDPOINTS_PER_VPN = 100;

    private final BacklogFile file;
    private final Supplier<Collection<VpnSupervisor>> vpns;
    private @Nullable Map<String, String> written;
    private boolean stopped;

    BacklogRecorder(BacklogFile file, Supplier<Collection<VpnSupervisor>> vpns) {
        this.file = file;
        this.vpns = vpns;
    }

    synchronized void runOnce() {
        if (stopped) {
            return;
        }
        Map<String, String> backlogs = new HashMap<>();
        for (VpnSupervisor supervisor : vpns.get()) {
            String vpn = "VPN '" + supervisor.vpn() + "'";
            OwnedVpn epoch = supervisor.epochOrNull();
            if (epoch == null) {
                backlogs.put(vpn, "unknown, because this server was not serving it");
            } else {
                deepest(epoch.core())
                        .forEach((endpoint, count) ->
                                backlogs.put(vpn + ", " + endpoint, count + (count == 1 ? " message" : " messages")));
            }
        }
        if (!backlogs.equals(written)) {
            write(backlogs);
        }
    }

    /** Called after the last delivery and before the VPNs close. */
    synchronized void runLast() {
        try {
            runOnce();
        } finally {
            stopped = true;
        }
    }

    private static Map<String, Long> deepest(VpnCore core) {
        List<Map.Entry<String, Long>> all = new ArrayList<>();
        for (EndpointConfig endpoint : core.directory().all()) {
            long count = core.holdings(endpoint).total();
            if (count > 0 && !endpoint.isTemporary() && !endpoint.isStagingQueue()) {
                all.add(Map.entry(endpoint.label(), count));
            }
        }
        all.sort(Map.Entry.<String, Long>comparingByValue().reversed());
        Map<String, Long> counts = new HashMap<>();
        all.forEach(entry -> counts.merge(
                counts.size() < MAX_ENDPOINTS_PER_VPN ? entry.getKey() : "other endpoints",
                entry.getValue(),
                Long::sum));
        return counts;
    }

    private void write(Map<String, String> backlogs) {
        try {
            file.write(backlogs);
            written = backlogs;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write " + file.path(), e);
        }
    }
}
