package io.reprise.broker.it.portable.app;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Generates bytes of any length without holding them, and checks them on arrival. */
public final class PatternStream extends InputStream {
    private final int length;
    private int position;

    public PatternStream(int length) {
        this.length = length;
    }

    @Override
    public int read() {
        return position < length ? letter(position++) : -1;
    }

    @Override
    public int read(byte[] target, int offset, int wanted) {
        int count = Math.min(wanted, length - position);
        for (int i = 0; i < count; i++) {
            target[offset + i] = letter(position++);
        }
        return count == 0 && wanted > 0 ? -1 : count;
    }

    private static byte letter(int position) {
        return (byte) ('a' + position % 23);
    }

    /** Counts the bytes that match the pattern. */
    public static final class Check extends OutputStream {
        private final CountDownLatch closed = new CountDownLatch(1);
        private int position;
        private int matching;

        @Override
        public void write(int value) {
            matching += value == letter(position++) ? 1 : 0;
        }

        @Override
        public void close() {
            closed.countDown();
        }

        boolean awaitClose(long millis) throws InterruptedException {
            return closed.await(millis, TimeUnit.MILLISECONDS);
        }

        @Override
        public String toString() {
            return matching == position ? position + " bytes" : "damaged";
        }
    }
}
