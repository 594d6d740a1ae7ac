package io.reprise.broker.web.push;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.hc.core5.concurrent.FutureCallback;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.EntityDetails;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.nio.AsyncEntityConsumer;
import org.apache.hc.core5.http.nio.CapacityChannel;
import org.jspecify.annotations.Nullable;

/** Keeps the start of a response's body as text, and discards the rest. Used by the I/O thread, for one response. */
final class ResponseExcerpt implements AsyncEntityConsumer<String> {
    private static final int MAX_BYTES = 2_000;

    private final ByteBuffer start = ByteBuffer.allocate(MAX_BYTES);
    private Charset charset = StandardCharsets.UTF_8;
    private @Nullable FutureCallback<String> callback;

    @Override
    public void streamStart(EntityDetails entity, FutureCallback<String> resultCallback) {
        callback = resultCallback;
        try {
            charset = ContentType.getCharset(ContentType.parseLenient(entity.getContentType()), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            charset = StandardCharsets.UTF_8; // the status decides the outcome, whatever the body is
        }
    }

    @Override
    public void updateCapacity(CapacityChannel channel) throws IOException {
        channel.update(Integer.MAX_VALUE);
    }

    @Override
    public void consume(ByteBuffer data) {
        start.put(data.slice(data.position(), Math.min(data.remaining(), start.remaining())));
    }

    @Override
    public void streamEnd(@Nullable List<? extends Header> trailers) {
        if (callback != null) {
            callback.completed(getContent());
        }
    }

    @Override
    public void failed(Exception cause) {
        if (callback != null) {
            callback.failed(cause);
        }
    }

    @Override
    public String getContent() {
        return new String(start.array(), 0, start.position(), charset);
    }

    @Override
    public void releaseResources() {}
}
