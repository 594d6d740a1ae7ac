package io.reprise.broker.ra.wire;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.security.NoSuchAlgorithmException;
import java.time.InstantSource;
import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import javax.net.ssl.SSLContext;

/**
 * What the listeners need from their process. {@code sslContexts} finds a TLS context by name or throws a
 * {@code BrokerException}. {@code suspended} tells whether the server refuses work, and may block.
 */
public record WireHost(
        ThreadFactory threads,
        int portOffset,
        Function<String, SSLContext> sslContexts,
        BooleanSupplier suspended,
        InstantSource clock) {
    /** Returns the host for a JVM without a server. Its only TLS context is {@code default}, the JVM's own. */
    public static WireHost plain(ThreadFactory threads) {
        return new WireHost(threads, 0, WireHost::jvmContext, () -> false, InstantSource.system());
    }

    private static SSLContext jvmContext(String name) {
        if (!name.equals("default")) {
            throw BrokerException.refused(ErrorCode.NOT_FOUND, "TLS context outside a server", name, "default");
        }
        try {
            return SSLContext.getDefault();
        } catch (NoSuchAlgorithmException e) {
            throw new BrokerException(ErrorCode.NOT_FOUND, "The JVM's TLS context cannot be loaded: " + e, e);
        }
    }
}
