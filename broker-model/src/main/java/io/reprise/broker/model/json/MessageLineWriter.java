package io.reprise.broker.model.json;

import static io.reprise.broker.model.json.TypedJson.JSON;

import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageText;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Base64;

/** Writes messages of a replay log as JSON Lines. A body above 1 MiB follows its message in lines of parts. */
public record MessageLineWriter(OutputStream out) {
    static final String LOGGED_ID = "replicationGroupMsgId";
    static final String LOGGED_TIME = "spooledTimeMillis";
    static final String BODY_PART = "bodyPart";

    /** Gives 1 MiB of Base64. */
    private static final int PART_BYTES = 768 * 1024;

    /** Leaves out the publisher's id and sequence, with which the broker would drop the message as a resend. */
    public void write(Message message, String replicationGroupMsgId, long spooledTimeMillis) throws IOException {
        JsonObjectBuilder json = MessageDocument.writeHeaders(
                        JSON.createObjectBuilder()
                                .add(LOGGED_ID, replicationGroupMsgId)
                                .add(LOGGED_TIME, spooledTimeMillis),
                        message,
                        message.bodyLength())
                .remove("publisherId")
                .remove("publisherSequence");
        if (message.bodyLength() <= LargeBody.CHUNK_BYTES) {
            BodyFields.write(json, message.bodyKind(), message.body());
            out.write(line(json.build()));
            return;
        }
        out.write(
                line(json.add(MessageDocument.BODY_LENGTH, message.bodyLength()).build()));
        InputStream body = message.openBody();
        for (byte[] part = body.readNBytes(PART_BYTES); part.length > 0; part = body.readNBytes(PART_BYTES)) {
            out.write(line(JSON.createObjectBuilder()
                    .add(BODY_PART, Base64.getEncoder().encodeToString(part))
                    .build()));
        }
    }

    /** Returns whether a line that this class wrote continues the body of a message. */
    public static boolean isBodyPart(String line) {
        return line.startsWith("{\"" + BODY_PART + "\"");
    }

    static byte[] line(JsonObject json) {
        return MessageText.encodeJson(json + "\n");
    }
}
