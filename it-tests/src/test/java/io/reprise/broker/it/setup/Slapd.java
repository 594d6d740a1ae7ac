package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.process.ChildProcess;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.process.ProcessSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** OpenLDAP's server on a loopback port, with the entries of {@code logins/directory.ldif}. */
final class Slapd implements AutoCloseable {
    private final String url = "ldap://127.0.0.1:" + FreePort.any();
    private final Path folder;
    private ChildProcess process;

    Slapd(Path folder) throws IOException, InterruptedException {
        this.folder = folder;
        Files.writeString(folder.resolve("slapd.conf"), """
                include /etc/ldap/schema/core.schema
                include /etc/ldap/schema/cosine.schema
                modulepath /usr/lib/ldap
                moduleload back_mdb
                database mdb
                suffix dc=example,dc=com
                rootdn cn=reprise,dc=example,dc=com
                rootpw change-me
                directory "%s"
                """.formatted(folder));
        Files.copy(Path.of("src/test/resources/logins/directory.ldif"), folder.resolve("directory.ldif"));
        new PageShell(folder).run("/usr/sbin/slapadd -f slapd.conf -l directory.ldif");
        start();
    }

    String url() {
        return url;
    }

    ChildProcess process() {
        return process;
    }

    /** Returns the number of binds and searches that it has answered. */
    long operations() throws IOException {
        return Files.readAllLines(process.log()).stream()
                .filter(line -> line.contains(" RESULT "))
                .count();
    }

    void start() {
        process = ChildProcess.start(new ProcessSpec(
                "slapd",
                List.of("/usr/sbin/slapd", "-f", "slapd.conf", "-h", url, "-d", "stats"),
                folder,
                Map.of(),
                folder.resolve("slapd.log"),
                line -> line.contains("slapd starting")));
        assertThat(process.awaitReady(Duration.ofMinutes(1)))
                .as("%s", process.lastLines())
                .isEqualTo(ChildProcess.Readiness.READY);
    }

    @Override
    public void close() {
        process.kill();
    }
}
