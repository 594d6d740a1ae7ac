package io.reprise.broker.it.junit.agent;

import io.reprise.broker.it.junit.driver.Body;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageText;
import io.reprise.broker.model.message.TypedValues;
import io.reprise.broker.model.message.WireReader;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/** Reads the bodies of messages for a test. */
final class Bodies {
    private static final int MAX_BYTES = 64_000_000;

    private Bodies() {}

    static Body of(Message message) {
        if (message.bodyLength() > MAX_BYTES) {
            return unreadable("it has " + message.bodyLength() + " bytes, and the kit reads at most " + MAX_BYTES);
        }
        LargeBody large = message.largeBody();
        try {
            return decode(
                    message.bodyKind(),
                    large == null ? message.body() : large.open().readAllBytes());
        } catch (IOException | BrokerException e) {
            return unreadable("a large body can be read only while its message is stored. " + e.getMessage());
        } catch (MalformedWireException e) {
            return unreadable(String.valueOf(e.getMessage()));
        }
    }

    private static Body decode(BodyKind kind, byte[] bytes) {
        return switch (kind) {
            case NONE -> value(null);
            case TEXT -> value(MessageText.decode(bytes));
            case BYTES -> value(bytes);
            case MAP -> value(new LinkedHashMap<>(TypedValues.readMap(new WireReader(bytes))));
            case STREAM -> value(new ArrayList<>(TypedValues.readList(new WireReader(bytes))));
            case OBJECT -> bytes.length == 0 ? value(null) : new Body(Body.Form.SERIALIZED, bytes);
        };
    }

    private static Body value(@Nullable Serializable content) {
        return new Body(Body.Form.VALUE, content);
    }

    private static Body unreadable(String reason) {
        return new Body(Body.Form.UNREADABLE, reason);
    }
}
