package io.reprise.broker.it.bench;

import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.ResourceAdapter;
import org.jspecify.annotations.Nullable;

/** The activation properties of a bean on {@link BrokerlessAdapter}. The server sets them before the activation. */
public final class BrokerlessActivationSpec implements ActivationSpec {
    private @Nullable ResourceAdapter adapter;
    private int sessions = 1;
    private boolean enlists = true;

    public int getSessions() {
        return sessions;
    }

    /** Sets the number of delivery threads. */
    public void setSessions(int sessions) {
        this.sessions = sessions;
    }

    public boolean getEnlists() {
        return enlists;
    }

    /** Sets whether each transaction has a resource that stands for the broker. */
    public void setEnlists(boolean enlists) {
        this.enlists = enlists;
    }

    @Override
    public void validate() {}

    @Override
    public @Nullable ResourceAdapter getResourceAdapter() {
        return adapter;
    }

    @Override
    public void setResourceAdapter(ResourceAdapter adapter) {
        this.adapter = adapter;
    }
}
