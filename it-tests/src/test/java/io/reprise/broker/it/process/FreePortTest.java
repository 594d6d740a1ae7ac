package io.reprise.broker.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FreePortTest {

    private final List<Integer> ports = Stream.generate(FreePort::any).limit(50).toList();

    @Test
    void staysBelowThePortsThatTheSystemAssigns() {
        assertThat(ports).allMatch(port -> port > 1_023 && port < 32_768);
    }

    @Test
    void doesNotGiveOutAPortAgainWhileItsServerIsDown() {
        assertThat(ports).doesNotHaveDuplicates().noneMatch(FreePort::reserve);
    }

    @Test
    void leavesAReservedPortFreeForItsServer() throws IOException {
        try (ServerSocket server = new ServerSocket(ports.get(0), 1, InetAddress.getLoopbackAddress())) {
            assertThat(FreePort.isFree(server.getLocalPort())).isFalse();
        }
    }

    @Test
    void doesNotReserveAPortThatIsInUse() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(FreePort.reserve(server.getLocalPort())).isFalse();
        }
    }
}
