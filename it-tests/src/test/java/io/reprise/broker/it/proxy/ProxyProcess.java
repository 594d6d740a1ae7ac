package io.reprise.broker.it.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.process.ChildProcess;
import io.reprise.broker.it.process.ProcessSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The system's HAProxy or nginx as a child process, with its files in one folder. */
public final class ProxyProcess implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Path file;
    private final ChildProcess process;

    private ProxyProcess(Path file, String configuration, String readyLine, String... command) throws IOException {
        this.file = Files.writeString(file, configuration);
        process = ChildProcess.start(new ProcessSpec(
                command[0],
                List.of(command),
                file.resolveSibling("."),
                Map.of(),
                Path.of(file + ".log"),
                line -> line.contains(readyLine)));
        if (process.awaitReady(TIMEOUT) != ChildProcess.Readiness.READY) {
            close();
            throw new IOException(command[0] + " did not start: " + process.lastLines());
        }
    }

    public static ProxyProcess haproxy(Path folder, String configuration) throws IOException {
        Path file = folder.resolve("haproxy.cfg");
        return new ProxyProcess(
                file, configuration, "Loading success", "/usr/sbin/haproxy", "-W", "-n", "1000", "-f", file.toString());
    }

    /** @param site the content of the {@code http} block */
    public static ProxyProcess nginx(Path folder, String site) throws IOException {
        Path file = folder.resolve("nginx.conf");
        String configuration = """
                daemon off;
                master_process off;
                pid nginx.pid;
                error_log stderr notice;
                events {}
                http {
                    access_log off;
                    client_body_temp_path body;
                    proxy_temp_path proxy;
                    fastcgi_temp_path fastcgi;
                    uwsgi_temp_path uwsgi;
                    scgi_temp_path scgi;
                %s}
                """.formatted(site);
        return new ProxyProcess(
                file, configuration, "getrlimit", "/usr/sbin/nginx", "-p", folder.toString(), "-c", file.toString());
    }

    /** Starts a reload of HAProxy, whose former worker keeps serving the open connections. */
    public void reload(String configuration) throws IOException, InterruptedException {
        Files.writeString(file, configuration);
        assertThat(new ProcessBuilder("sh", "-c", "kill -USR2 " + process.pid())
                        .start()
                        .waitFor())
                .isZero();
    }

    @Override
    public void close() {
        process.terminate(TIMEOUT);
    }
}
