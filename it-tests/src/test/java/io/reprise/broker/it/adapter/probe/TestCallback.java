package io.reprise.broker.it.adapter.probe;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/**
 * Reports a delivery to the test's process, where the report survives a server crash, and asks what the bean should do.
 */
public final class TestCallback {
    private static final int HALT_EXIT_CODE = 137;

    private TestCallback() {}

    /**
     * Reports the delivery to the test at the given loopback port. Then returns, throws or halts this JVM, as the test
     * instructs.
     */
    static void reportAndFollowInstruction(int port, String report) {
        String instruction = requestInstruction(port, report);
        switch (instruction) {
            case "return" -> {}
            case "throw" -> throw new IllegalStateException("told to throw");
            case "halt" -> Runtime.getRuntime().halt(HALT_EXIT_CODE);
            default -> throw new IllegalArgumentException(instruction);
        }
    }

    private static String requestInstruction(int port, String report) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            OutputStream out = socket.getOutputStream();
            out.write((report + "\n").getBytes(StandardCharsets.UTF_8));
            out.flush();
            String instruction = new BufferedReader(
                            new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
                    .readLine();
            return instruction == null ? "throw" : instruction;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
