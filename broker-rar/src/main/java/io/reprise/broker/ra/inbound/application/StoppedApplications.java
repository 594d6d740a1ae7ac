package io.reprise.broker.ra.inbound.application;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.management.ApplicationServer.Hold;
import io.reprise.broker.model.spi.management.DeployedApplication.Bean;
import io.reprise.broker.model.vpn.Broker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The applications that the broker has yet to start again on this server, each with an alarm. WildFly remembers over a restart that a
 * deployment is disabled, so this list is kept in a file of the same server. It has at most one entry for each deployment. Thread-safe.
 */
final class StoppedApplications {
    /** The file has this in place of a mirror's endpoint. No endpoint can have the name. */
    private static final String STORED_MIRROR = "#MIRROR";

    private static final System.Logger LOG = SafeLogger.of(StoppedApplications.class);

    private final Path file;
    private final Alarms alarms;
    private final InstantSource clock;
    private Map<String, Entry> entries = Map.of();

    /** @param startId that of its last run, as are the beans */
    record Entry(String name, String startId, Hold hold, List<Bean> beans) {

        /** Everyone who monitors the VPN sees the alarm, so it names no other team's application. The server's log explains the id. */
        String alarmSubject() {
            return !beans.isEmpty()
                            && beans.stream().allMatch(bean -> bean.vpnName().equals(hold.vpnName()))
                    ? name
                    : "application " + startId;
        }
    }

    StoppedApplications(Path file, Alarms alarms, InstantSource clock) {
        this.file = file;
        this.alarms = alarms;
        this.clock = clock;
    }

    synchronized void load() {
        if (!Files.exists(file)) {
            return;
        }
        try {
            WireReader in = new WireReader(Files.readAllBytes(file));
            entries = Stream.generate(() -> read(in))
                    .limit(in.readCount())
                    .collect(Collectors.toUnmodifiableMap(Entry::name, entry -> entry));
            entries.values()
                    .forEach(entry -> raise(
                            entry, "It was down for a recovery when the broker stopped, and has not started since."));
        } catch (IOException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "Cannot read " + file, e);
            alarms.raise(
                    AlarmCode.APPLICATION_STOPPED,
                    Broker.DEFAULT_VPN,
                    String.valueOf(file.getFileName()),
                    "This list in the server's data folder is unreadable. Enable the disabled applications, delete the file, and restart the server.",
                    clock.instant());
        }
    }

    synchronized Map<String, Entry> byName() {
        return entries;
    }

    /** Returns when the entry is on disk. */
    synchronized void put(Entry entry, String alarmDetail) {
        Map<String, Entry> next = new HashMap<>(entries);
        Entry replaced = next.put(entry.name(), entry);
        store(next);
        if (replaced != null && !replaced.equals(entry)) {
            clear(replaced);
        }
        raise(entry, alarmDetail);
    }

    synchronized void remove(Entry entry) {
        Map<String, Entry> next = new HashMap<>(entries);
        next.remove(entry.name());
        store(next);
        clear(entry);
    }

    private void raise(Entry entry, String detail) {
        alarms.raise(
                AlarmCode.APPLICATION_STOPPED, entry.hold().vpnName(), entry.alarmSubject(), detail, clock.instant());
    }

    private void clear(Entry entry) {
        alarms.clear(AlarmCode.APPLICATION_STOPPED, entry.hold().vpnName(), entry.alarmSubject(), clock.instant());
    }

    private void store(Map<String, Entry> next) {
        WireWriter out = new WireWriter(256).writeVarInt(next.size());
        next.values().forEach(entry -> write(out, entry));
        Path draft = Path.of(file + ".tmp");
        try {
            Files.write(
                    draft,
                    out.toByteArray(),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.SYNC);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        entries = Map.copyOf(next);
    }

    private static void write(WireWriter out, Entry entry) {
        out.writeString(entry.name()).writeString(entry.startId());
        out.writeString(entry.hold().vpnName()).writeVarLong(entry.hold().recoveryId());
        out.writeVarInt(entry.beans().size());
        for (Bean bean : entry.beans()) {
            out.writeString(bean.className()).writeString(bean.vpnName());
            out.writeString(bean.kind().name()).writeString(bean.mirror() ? STORED_MIRROR : bean.endpointName());
            out.writeVarInt(bean.dataSources().size());
            bean.dataSources().forEach(out::writeString);
        }
    }

    private static Entry read(WireReader in) {
        return new Entry(
                in.readString(),
                in.readString(),
                new Hold(in.readString(), in.readVarLong()),
                Stream.generate(() -> readBean(in)).limit(in.readCount()).toList());
    }

    private static Bean readBean(WireReader in) {
        String className = in.readString();
        String vpnName = in.readString();
        EndpointKind kind = EndpointKind.valueOf(in.readString());
        String endpointName = in.readString();
        boolean mirror = endpointName.equals(STORED_MIRROR);
        List<String> dataSources =
                Stream.generate(in::readString).limit(in.readCount()).toList();
        return new Bean(className, vpnName, kind, mirror ? "" : endpointName, dataSources, mirror);
    }
}
