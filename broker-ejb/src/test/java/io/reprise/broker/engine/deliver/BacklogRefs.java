package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.model.delivery.Delivery;
import java.util.Objects;

/**
 * Tells tests which generation of a backlog a delivery belongs to, which the SPI does not expose. A replay starts a new
 * generation.
 */
public final class BacklogRefs {
    private BacklogRefs() {}

    /** Finds the delivery by its token, as the engine does. It must not have been acknowledged. */
    public static AckRef of(VpnCore core, Delivery delivery) {
        return Objects.requireNonNull(core.dispatch().tokens().find(delivery.token()), "acknowledged")
                .ref();
    }
}
