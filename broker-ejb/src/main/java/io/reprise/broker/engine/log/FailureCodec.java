package io.reprise.broker.engine.log;

import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.delivery.DeliveryFailure.Cause;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import java.util.ArrayList;
import java.util.List;

/** Encodes a dead letter's last failure: the class and the message, and then the details if the alias says that they follow. */
final class FailureCodec {
    private FailureCodec() {}

    static boolean hasDetails(DeliveryFailure failure) {
        return !failure.frames().isEmpty()
                || !failure.causes().isEmpty()
                || failure.httpStatus() != 0
                || !failure.response().isEmpty();
    }

    static void write(WireWriter out, DeliveryFailure failure) {
        out.writeString(failure.exceptionClass()).writeString(failure.message());
        if (hasDetails(failure)) {
            out.writeString(failure.frames()).writeVarInt(failure.causes().size());
            for (Cause cause : failure.causes()) {
                out.writeString(cause.exceptionClass())
                        .writeString(cause.message())
                        .writeString(cause.frames());
            }
            out.writeVarInt(failure.httpStatus()).writeString(failure.response());
        }
    }

    static DeliveryFailure read(WireReader in, boolean hasDetails) {
        String exceptionClass = in.readString();
        String message = in.readString();
        if (!hasDetails) {
            return new DeliveryFailure(exceptionClass, message);
        }
        String frames = in.readString();
        List<Cause> causes = new ArrayList<>();
        for (int left = in.readCount(); left > 0; left--) {
            causes.add(new Cause(in.readString(), in.readString(), in.readString()));
        }
        return new DeliveryFailure(exceptionClass, message, frames, causes, in.readVarInt(), in.readString());
    }
}
