package io.reprise.broker.ra.jms.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import jakarta.jms.JMSRuntimeException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Reads the large bodies of received messages. */
public final class LargeBodies {
    /** Decoding a body that is read in one piece takes a multiple of its size. */
    private static final long MAX_LOADED_BYTES =
            Math.max(LargeBody.MAX_WHOLE_BYTES, Runtime.getRuntime().maxMemory() / 8);

    private LargeBodies() {}

    /** Returns the whole body, or throws a {@code JMSRuntimeException} if it cannot be read or would exhaust the heap. */
    static byte[] load(LargeBody body) {
        try {
            return body.load(MAX_LOADED_BYTES);
        } catch (BrokerException e) {
            throw new JMSRuntimeException(e.getMessage(), e.code().slug(), e);
        }
    }

    /** Opens a stream whose failures are {@code IOException}s, which the client library reports as {@code JMSException}s. */
    static InputStream open(LargeBody body) {
        return new FilterInputStream(body.open()) {
            @Override
            public int read() throws IOException {
                try {
                    return super.read();
                } catch (BrokerException e) {
                    throw new IOException(e.getMessage(), e);
                }
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                try {
                    return super.read(target, offset, length);
                } catch (BrokerException e) {
                    throw new IOException(e.getMessage(), e);
                }
            }
        };
    }

    /**
     * Copies a large body to memory or to a temporary file. A consumer may read a message after its acknowledgement,
     * when the broker has deleted the chunks.
     *
     * @throws BrokerException if the body cannot be read or the file cannot be written
     */
    public static void keep(Message received) {
        LargeBody body = received.largeBody();
        if (body == null) {
            return;
        }
        if (body.length() <= LargeBody.MAX_WHOLE_BYTES) {
            body.load(LargeBody.MAX_WHOLE_BYTES);
        } else {
            body.useCopy(BodyFile.copyOf(body));
        }
    }
}
