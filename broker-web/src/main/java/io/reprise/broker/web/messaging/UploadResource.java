package io.reprise.broker.web.messaging;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.json.MessageDocument;
import io.reprise.broker.model.json.StrictJson;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.BodyUpload;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.header.UserProperty;
import io.reprise.broker.web.request.QueryParameters;
import io.reprise.broker.web.request.RequestBodies;
import io.reprise.broker.web.request.TraceHeaders;
import io.reprise.broker.web.security.Callers;
import io.reprise.broker.web.security.RequestRoles;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.undertow.ChargedBody;
import io.reprise.broker.web.undertow.ClientConnection;
import jakarta.annotation.security.RolesAllowed;
import jakarta.json.JsonObject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.InstantSource;

/**
 * Publishes one message of any size and type. The request is a {@link MessageDocument} on one line, followed by the
 * bytes of the body. The response is that of {@link PublishResource}.
 */
@Path("rest/upload/{vpn}")
public final class UploadResource extends EngineResource {
    private static final int MAX_DOCUMENT_BYTES = LargeBody.MAX_WHOLE_BYTES;
    private static final int STEP_BYTES = 64 * 1024;

    private final InstantSource clock;

    public UploadResource(InstantSource clock) {
        this.clock = clock;
    }

    /** The body is not a parameter, because its size limit can be raised only before it is opened. */
    @POST
    @RolesAllowed({Roles.ADMIN, Roles.CLIENT})
    public Response upload(
            @PathParam("vpn") String name,
            @Context UriInfo uri,
            @Context HttpHeaders requestHeaders,
            @Context HttpServletRequest request) {
        QueryParameters.requireNone(uri);
        VpnSpi vpn = Callers.vpn(broker(), routing, name, request);
        ClientConnection.allowRequestBytes((long) MAX_DOCUMENT_BYTES + LargeBody.MAX_BYTES);
        try (ChargedBody charged = new ChargedBody(request.getInputStream(), MemoryBudget.of(broker()))) {
            InputStream in = new BufferedInputStream(charged);
            JsonObject document = StrictJson.parse(firstLine(in), "first line of the request", charged::charge);
            int length = MessageDocument.declaredLength(document)
                    .orElseThrow(() -> new BrokerException(
                            ErrorCode.MISSING_PARAMETER, "the first line of the request has no bodyLength"));
            Message headers = TraceHeaders.addTo(
                    MessageDocument.readHeaders(document, clock.millis()), requestHeaders.getRequestHeaders());
            requireRightToRestore(headers, name);
            try (BodyUpload upload = new BodyUpload(vpn, headers)) {
                copy(in, length, upload, charged);
                RequestBodies.requireWhole(charged.readBytes());
                return PublishResource.publish(vpn, upload.finish());
            }
        } catch (IOException cutOff) {
            throw RequestBodies.incomplete();
        }
    }

    /**
     * An exported message may have an envelope, which the other protocols trust, and properties that only a provider sets.
     * An ordinary client must supply neither.
     */
    static void requireRightToRestore(Message message, String vpn) {
        if (message.envelope() != null) {
            requireAdministrator("the field envelope", vpn);
        }
        for (String name : message.properties().keySet()) {
            if (UserProperty.isReserved(name) && !KeyProperties.VENDOR_NAMES.contains(name)) {
                requireAdministrator("the reserved property " + name, vpn);
            }
        }
    }

    private static void requireAdministrator(String part, String vpn) {
        if (!RequestRoles.inVpn(vpn, Roles.ADMIN)) {
            throw new BrokerException(
                    ErrorCode.ACCESS_DENIED,
                    part + " requires the role " + Roles.ADMIN + "; remove it to publish as a client");
        }
    }

    private static byte[] firstLine(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
            if (line.size() == MAX_DOCUMENT_BYTES) {
                throw BrokerException.refused(
                        ErrorCode.MESSAGE_TOO_BIG, "first line of the request", "too long", MAX_DOCUMENT_BYTES + " B");
            }
            line.write(next);
        }
        return line.toByteArray();
    }

    private static void copy(InputStream in, int length, BodyUpload upload, ChargedBody charged) throws IOException {
        for (int left = length; left > 0; left -= STEP_BYTES) {
            byte[] step = in.readNBytes(Math.min(left, STEP_BYTES));
            if (step.length < Math.min(left, STEP_BYTES)) {
                throw wrongLength("shorter", length);
            }
            int held = upload.bufferedBytes() + step.length;
            upload.write(step);
            charged.release(held - upload.bufferedBytes());
        }
        if (in.read() >= 0) {
            throw wrongLength("longer", length);
        }
    }

    private static BrokerException wrongLength(String comparison, int length) {
        return BrokerException.refused(
                ErrorCode.INVALID_PARAMETER, "body", comparison + " than bodyLength", length + " B");
    }
}
