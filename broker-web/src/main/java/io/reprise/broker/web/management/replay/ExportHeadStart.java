package io.reprise.broker.web.management.replay;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.json.MessageLineWriter;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.replay.LoggedMessage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds back the first messages of an export. A full log loses its oldest message with each send, which would break an export that has just
 * written the one before. While nothing is written, the export can still begin later. Not thread-safe.
 */
final class ExportHeadStart {
    private static final int MAX_MESSAGES = 1_000;

    /** No more than this, because a body of several chunks is read only as it is written. */
    private static final int MAX_BYTES = LargeBody.CHUNK_BYTES;

    private final MessageLineWriter out;
    private final List<Line> held = new ArrayList<>();
    private long heldBytes;
    private int passedMessages;
    private boolean released;

    private record Line(LoggedMessage logged, Message message) {}

    ExportHeadStart(MessageLineWriter out) {
        this.out = out;
    }

    void add(LoggedMessage logged, Message message) throws IOException {
        held.add(new Line(logged, message));
        heldBytes += logged.sizeBytes();

        if (released || heldBytes >= MAX_BYTES) {
            release();
        }
    }

    /** Counts a message of the log, also one that a filter leaves out: it is the lead over trimming that matters. */
    void pass() throws IOException {
        if (!held.isEmpty() && ++passedMessages == MAX_MESSAGES) {
            release();
        }
    }

    boolean hasStarted() {
        return released || !held.isEmpty();
    }

    /** Drops the messages before one that was trimmed, or throws if some have been written. */
    void restart(LoggedMessage trimmed) {
        if (released) {
            throw new BrokerException(
                    ErrorCode.NOT_FOUND, "message " + trimmed.msgId() + " was trimmed before it could be exported");
        }
        held.clear();
        heldBytes = 0;
        passedMessages = 0;
    }

    void release() throws IOException {
        released = true;
        for (Line line : held) {
            out.write(line.message(), line.logged().id().format(), line.logged().spooledTimeMillis());
        }
        held.clear();
    }
}
