package io.reprise.broker.model.spi.wire;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/**
 * A connection of the server's HTTP listener that has switched to another protocol. The listener has done any TLS. One thread at a time
 * reads and writes; no method blocks. Callbacks run once, on any thread, and must not block.
 */
public interface UpgradedSocket {
    InetSocketAddress localAddress();

    InetSocketAddress remoteAddress();

    /** Returns the number of bytes read, or -1 at the end of the stream. */
    int read(ByteBuffer into) throws IOException;

    /** Writes from the first {@code count} buffers, and returns the number of bytes taken. */
    long write(ByteBuffer[] buffers, int count) throws IOException;

    /** Returns false if written data is still buffered. */
    boolean flush() throws IOException;

    void whenReadable(Runnable callback);

    void whenWritable(Runnable callback);

    void whenClosed(Runnable callback);

    void close();
}
