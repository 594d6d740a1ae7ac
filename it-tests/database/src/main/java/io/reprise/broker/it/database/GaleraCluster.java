package io.reprise.broker.it.database;

import io.reprise.broker.it.process.FileTree;
import io.reprise.broker.it.process.FreePort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Three Galera members on free loopback ports, with temporary data. Used by one thread at a time. */
public final class GaleraCluster implements AutoCloseable {
    private static final int SIZE = 3;
    private static final String URL_OPTIONS =
            "useServerPrepStmts=true&tcpKeepAlive=true&socketTimeout=30000&connectTimeout=1000&galeraAllowedState=2,4";

    private final String password = UUID.randomUUID().toString();
    private final List<GaleraMember> members = new ArrayList<>();
    private final Path folder;

    private GaleraCluster(Path folder) {
        this.folder = folder;
    }

    /**
     * Starts the members with an empty database {@value EmbeddedMariaDb#DATABASE}.
     *
     * @param logs receives a log file for each member
     * @throws DatabaseFailure if Debian's packages are missing or a member does not start
     */
    public static GaleraCluster start(Path logs) {
        try {
            GaleraCluster cluster = new GaleraCluster(Files.createTempDirectory("reprise-galera"));
            Runtime.getRuntime().addShutdownHook(new Thread(cluster::close));
            try {
                cluster.install(Files.createDirectories(logs));
                cluster.bootstrap();
                return cluster;
            } catch (IOException | RuntimeException failure) {
                cluster.close();
                throw failure;
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    public List<GaleraMember> members() {
        return List.copyOf(members);
    }

    /** Lists all members, with the options that docs/galera.md prescribes. */
    public String jdbcUrl() {
        return jdbcUrl(EmbeddedMariaDb.DATABASE);
    }

    public String jdbcUrl(String database) {
        return "jdbc:mariadb://" + addresses(members.stream().map(GaleraMember::port)) + "/" + database + "?"
                + URL_OPTIONS + "&" + EmbeddedMariaDb.WITHOUT_TLS;
    }

    public String user() {
        return EmbeddedMariaDb.USER;
    }

    public String password() {
        return password;
    }

    /** Kills the members and deletes their data. */
    @Override
    public void close() {
        members.forEach(GaleraMember::kill);
        try {
            FileTree.delete(folder);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void install(Path logs) throws IOException {
        Iterator<Integer> free = Stream.generate(FreePort::any).iterator();
        List<GaleraMember.Ports> ports = Stream.generate(
                        () -> new GaleraMember.Ports(free.next(), free.next(), free.next(), free.next()))
                .limit(SIZE)
                .toList();
        String peers = addresses(ports.stream().map(GaleraMember.Ports::group));
        for (int i = 0; i < SIZE; i++) {
            String name = "member" + (i + 1);
            Files.createDirectories(folder.resolve(name).resolve("data"));
            members.add(new GaleraMember(
                    folder.resolve(name), logs.resolve(name + ".log"), ports.get(i), peers, password, members));
        }
        GaleraInstallation.install(folder.resolve("member1/data"), password, logs.resolve("install.log"));
        GaleraInstallation.changeOwnerToServerUser(folder);
    }

    /** Members that join at the same moment can cost the first one its quorum during a state transfer, after which it accepts no queries. */
    private void bootstrap() {
        members.get(0).launch("--wsrep-new-cluster");
        members.get(0).awaitSynced();
        for (GaleraMember member : members.subList(1, SIZE)) {
            member.launch();
            member.awaitSynced();
        }
    }

    private static String addresses(Stream<Integer> ports) {
        return ports.map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    }
}
