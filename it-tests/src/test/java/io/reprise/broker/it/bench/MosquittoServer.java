package io.reprise.broker.it.bench;

import io.reprise.broker.it.process.FreePort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.awaitility.Awaitility;

/** An installed Mosquitto as a child process, on loopback and without logins. */
record MosquittoServer(Process process, int port) implements AutoCloseable {
    static final Path PROGRAM = Path.of("/usr/sbin/mosquitto");

    static MosquittoServer start(Path folder) throws IOException {
        int port = FreePort.any();
        // Reprise also sends each message without delay.
        Path configuration = Files.writeString(
                folder.resolve("mosquitto.conf"),
                "listener %d 127.0.0.1%nallow_anonymous true%nset_tcp_nodelay true%n".formatted(port));
        Process process = new ProcessBuilder(PROGRAM.toString(), "-c", configuration.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("mosquitto.log").toFile())
                .start();
        try {
            Awaitility.await("Mosquitto to listen")
                    .ignoreExceptions()
                    .untilAsserted(() -> new Socket(InetAddress.getLoopbackAddress(), port).close());
        } catch (RuntimeException e) {
            process.destroy();
            throw e;
        }
        return new MosquittoServer(process, port);
    }

    @Override
    public void close() {
        process.destroy();
    }
}
