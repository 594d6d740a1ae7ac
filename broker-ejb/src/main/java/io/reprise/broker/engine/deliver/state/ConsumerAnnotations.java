package io.reprise.broker.engine.deliver.state;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What consumers have left on an endpoint's messages; see {@link io.reprise.broker.model.spi.consumer.AnnotatedDelivery}.
 * Above 4 MiB, the oldest are dropped. Guarded by the {@code DispatchMonitor}.
 */
public final class ConsumerAnnotations {
    private static final byte[] NONE = {};
    private static final int MAX_BYTES = 4 << 20;
    private static final int ENTRY_BYTES = 80;

    private final Map<Long, byte[]> byMsgId = new LinkedHashMap<>(0);
    private long totalBytes;

    public byte[] of(long msgId) {
        return byMsgId.isEmpty() ? NONE : byMsgId.getOrDefault(msgId, NONE);
    }

    public void put(long msgId, byte[] annotations) {
        forget(msgId);
        byMsgId.put(msgId, annotations);
        totalBytes += ENTRY_BYTES + annotations.length;
        while (totalBytes > MAX_BYTES) {
            forget(byMsgId.keySet().iterator().next());
        }
    }

    public void forget(long msgId) {
        byte[] removed = byMsgId.isEmpty() ? null : byMsgId.remove(msgId);
        if (removed != null) {
            totalBytes -= ENTRY_BYTES + removed.length;
        }
    }
}
