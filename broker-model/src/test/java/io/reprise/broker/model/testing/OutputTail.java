package io.reprise.broker.model.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.OutputStream;
import java.io.PrintStream;

/** Keeps the last characters that were written to some streams. Thread-safe. */
final class OutputTail {
    private final int maxChars;
    private final StringBuilder tail = new StringBuilder();

    OutputTail(int maxChars) {
        this.maxChars = maxChars;
    }

    /** Returns a stream that writes both to the target and here. */
    PrintStream recording(PrintStream target) {
        OutputStream both = new OutputStream() {
            @Override
            public void write(int value) {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                target.write(bytes, offset, length);
                append(new String(bytes, offset, length, UTF_8));
            }
        };
        return new PrintStream(both, true, UTF_8);
    }

    synchronized String text() {
        return tail.toString();
    }

    synchronized void clear() {
        tail.setLength(0);
    }

    private synchronized void append(String text) {
        tail.append(text).delete(0, Math.max(0, tail.length() - maxChars));
    }
}
