package io.reprise.broker.ra.amqp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.ra.wire.WireClient;
import io.reprise.broker.ra.wire.WireConnection;
import java.util.function.Consumer;
import org.apache.qpid.protonj2.buffer.ProtonBuffer;
import org.apache.qpid.protonj2.buffer.impl.ProtonByteArrayBuffer;
import org.apache.qpid.protonj2.engine.sasl.SaslOutcome;
import org.apache.qpid.protonj2.engine.sasl.SaslServerContext;
import org.apache.qpid.protonj2.engine.sasl.SaslServerListener;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.transport.AMQPHeader;
import org.jspecify.annotations.Nullable;

/** Offers SASL PLAIN [RFC 4616], and ANONYMOUS if an anonymous user is configured. */
record SaslLogin(WireConnection wire, FrameReader reader, Consumer<WireClient> loggedIn) implements SaslServerListener {
    private static final Symbol PLAIN = Symbol.valueOf("PLAIN");
    private static final Symbol ANONYMOUS = Symbol.valueOf("ANONYMOUS");

    static CloseReason reasonFor(BrokerException refusal) {
        return switch (refusal.code()) {
            case UNAUTHORIZED, ACCESS_DENIED, NOT_FOUND -> CloseReason.LOGIN_REFUSED;
            default -> CloseReason.UNAVAILABLE;
        };
    }

    @Override
    public void handleSaslHeader(SaslServerContext sasl, AMQPHeader header) {
        boolean anonymous = !wire.context().settings().anonymousUsername().isEmpty();
        sasl.sendMechanisms(anonymous ? new Symbol[] {PLAIN, ANONYMOUS} : new Symbol[] {PLAIN});
    }

    @Override
    public void handleSaslInit(SaslServerContext sasl, Symbol mechanism, @Nullable ProtonBuffer response) {
        if (ANONYMOUS.equals(mechanism)) {
            login(sasl, null, null);
        } else if (!PLAIN.equals(mechanism)) {
            refuse(sasl, CloseReason.LOGIN_REFUSED, "SASL mechanism " + mechanism + " is not supported");
        } else if (response == null || !response.isReadable()) {
            sasl.sendChallenge(new ProtonByteArrayBuffer(0));
        } else {
            handleSaslResponse(sasl, response);
        }
    }

    @Override
    public void handleSaslResponse(SaslServerContext sasl, ProtonBuffer response) {
        String[] fields = response.toString(UTF_8).split("\0", -1);
        if (fields.length == 3 && (fields[0].isEmpty() || fields[0].equals(fields[1]))) {
            login(sasl, fields[1], fields[2]);
        } else {
            refuse(
                    sasl,
                    CloseReason.LOGIN_REFUSED,
                    "The SASL PLAIN response is malformed or asks to act as another user");
        }
    }

    private void login(SaslServerContext sasl, @Nullable String user, @Nullable String password) {
        reader.hold();
        wire.login(
                user,
                password,
                client -> {
                    loggedIn.accept(client);
                    sasl.sendOutcome(SaslOutcome.SASL_OK, null);
                    reader.expectHeader();
                    reader.resume();
                },
                refusal -> refuse(sasl, reasonFor(refusal), String.valueOf(refusal.getMessage())));
    }

    /** An unavailable broker only closes the socket. Proton takes every SASL failure, even {@code sys-temp}, as final. */
    private void refuse(SaslServerContext sasl, CloseReason reason, String detail) {
        if (reason != CloseReason.UNAVAILABLE) {
            sasl.sendOutcome(SaslOutcome.SASL_AUTH, null);
        }
        wire.disconnect(reason, detail);
    }
}
