package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.model.delivery.Delivery;
import java.util.Objects;

/** Shows tests the backlog generation of a delivery, which the SPI does not expose. */
public final class BacklogRefs {
    private BacklogRefs() {}

    /** Finds the delivery by its token, as the engine does. It must not have been acknowledged. */
    public static AckRef of(VpnCore core, Delivery delivery) {
        return Objects.requireNonNull(core.dispatch().tokens().find(delivery.token()), "acknowledged")
                .ref();
    }
}
