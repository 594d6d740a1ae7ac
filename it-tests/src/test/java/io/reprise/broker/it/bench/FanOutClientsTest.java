package io.reprise.broker.it.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class FanOutClientsTest {
    @Test
    void aWebSocketAnswersAPing() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            FutureTask<byte[]> answer = new FutureTask<>(() -> pingAndPublish(server));
            new Thread(answer).start();

            try (FanOutClients clients = new FanOutClients(BenchServer.USER, "prices")) {
                clients.connect(FanOutClients.Kind.WEBSOCKET, server.getLocalPort(), 1);
            }

            assertThat(answer.get()).containsExactly(0x8a, 0x80, 0, 0, 0, 0);
        }
    }

    /** The message's length has the same byte as a ping. */
    private static byte[] pingAndPublish(ServerSocket server) throws IOException {
        try (Socket client = server.accept()) {
            client.getOutputStream().write("HTTP/1.1 101\r\n\r\n".getBytes(ISO_8859_1));
            while (client.getInputStream().readNBytes(1)[0] != '}') {
                // Skips the handshake and the subscription.
            }
            client.getOutputStream()
                    .write(("\u0089\0\u0081~\0\u0089" + "x".repeat(37) + FanOutClients.PAYLOAD).getBytes(ISO_8859_1));
            return client.getInputStream().readAllBytes();
        }
    }
}
