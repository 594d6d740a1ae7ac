package io.reprise.broker.ra.outbound;

import java.io.Serial;

/** Serves a definition with the interface {@code QueueConnectionFactory}. The server needs a separate class for each interface. */
public class QueueManagedConnectionFactory extends RepriseManagedConnectionFactory {
    @Serial
    private static final long serialVersionUID = 1L;
}
