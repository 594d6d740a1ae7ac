package io.reprise.broker.web.management.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.web.json.BodyJson;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.request.Problems;
import io.reprise.broker.web.request.QueryParameters;
import io.reprise.broker.web.security.Roles;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Answers requests for the payload of a queued, logged or retained message. */
public final class Payloads {
    private static final String MAX_BYTES = "maxBytes";
    private static final int DOWNLOAD_STEP_BYTES = 64 * 1024;

    private Payloads() {}

    /**
     * Returns the body as a download, with map and stream messages as JSON. The publisher's content type is never used,
     * because a browser would run an HTML payload in the console's origin.
     */
    public static Response respond(VpnCall call, String description, Supplier<Optional<Message>> lookup) {
        requireAccess(call);
        Problems problems = new Problems();
        int maxBytes = QueryParameters.read(call.semp().parameters(), Set.of(MAX_BYTES), problems)
                .quantity(MAX_BYTES, "B", 1, Integer.MAX_VALUE, problems)
                .map(Long::intValue)
                .orElse(Integer.MAX_VALUE);
        problems.throwIfAny();
        Message message = lookup.get()
                .orElseThrow(() -> new BrokerException(ErrorCode.NOT_FOUND, description + " does not exist"));
        return asDownload(content(message, maxBytes), MediaType.APPLICATION_OCTET_STREAM);
    }

    /** Completes a response with message content, which a browser must neither show nor keep. */
    public static Response asDownload(Response.ResponseBuilder content, String mediaType) {
        return content.type(mediaType)
                .header("Content-Disposition", "attachment")
                .header("X-Content-Type-Options", "nosniff")
                .header("Cache-Control", "no-store")
                .build();
    }

    /** A large body is streamed as it is stored. The declared length reveals a download that ends early. */
    private static Response.ResponseBuilder content(Message message, int maxBytes) {
        boolean typed = message.bodyKind() == BodyKind.MAP || message.bodyKind() == BodyKind.STREAM;
        if (message.largeBody() == null || (typed && message.bodyLength() <= LargeBody.MAX_WHOLE_BYTES)) {
            byte[] body = BodyJson.typedText(message).orElseGet(message::body);
            return Response.ok(body.length > maxBytes ? Arrays.copyOf(body, maxBytes) : body);
        }
        int length = Math.min(message.bodyLength(), maxBytes);
        StreamingOutput download = out -> {
            InputStream body = message.openBody();
            for (int left = length; left > 0; left -= DOWNLOAD_STEP_BYTES) {
                out.write(body.readNBytes(Math.min(left, DOWNLOAD_STEP_BYTES)));
            }
        };
        return Response.ok(download).header("Content-Length", length);
    }

    public static Map<String, String> links(String uri) {
        return Map.of("uri", uri, "payloadUri", uri + "/payload");
    }

    public static void requireAccess(VpnCall call) {
        if (!call.maySeePayloads()) {
            throw new BrokerException(
                    ErrorCode.ACCESS_DENIED, "reading message content requires the role " + Roles.BROWSE);
        }
    }
}
