package io.reprise.broker.web.undertow;

import static org.assertj.core.api.Assertions.assertThat;

import io.undertow.Undertow;
import io.undertow.UndertowOptions;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.xnio.Options;

class Http2KeepAliveTest {
    private static final int PING = 6;
    private static final String SETTINGS = "000000040000000000";

    /** Stream 1: GET http://a/, with the end of the stream and of the headers. */
    private static final String GET = "000006010500000001" + "828684" + "010161";

    @Test
    @SuppressWarnings("deprecation")
    void pingsRepeatedlyWhileARequestIsUnanswered() throws IOException {
        Undertow server = Undertow.builder()
                .addHttpListener(0, "localhost")
                .setServerOption(UndertowOptions.ENABLE_HTTP2, true)
                .setSocketOption(Options.READ_TIMEOUT, 4_000)
                .setHandler(new Http2KeepAlive(exchange -> exchange.dispatch()))
                .build();
        server.start();
        InetSocketAddress address =
                (InetSocketAddress) server.getListenerInfo().get(0).getAddress();
        try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
            OutputStream out = socket.getOutputStream();
            out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            out.write(HexFormat.of().parseHex(SETTINGS + GET));

            DataInputStream in = new DataInputStream(socket.getInputStream());
            for (int pings = 0; pings < 2; pings++) {
                assertThat(awaitPing(in)).hasSize(8);
                out.write(HexFormat.of().parseHex("000008060100000000" + "00".repeat(8)));
            }
        } finally {
            server.stop();
        }
    }

    /** Throws if the server closes the connection first. */
    private static byte[] awaitPing(DataInputStream in) throws IOException {
        while (true) {
            int lengthAndType = in.readInt();
            in.skipNBytes(5);
            byte[] payload = in.readNBytes(lengthAndType >>> 8);
            if ((lengthAndType & 0xFF) == PING) {
                return payload;
            }
        }
    }
}
