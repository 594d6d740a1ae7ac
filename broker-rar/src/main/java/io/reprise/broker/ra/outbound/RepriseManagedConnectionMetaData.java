package io.reprise.broker.ra.outbound;

import io.reprise.broker.model.build.BuildInfo;
import jakarta.resource.spi.ManagedConnectionMetaData;

/** The metadata that a managed connection reports to the container. The user name may be empty. */
record RepriseManagedConnectionMetaData(String userName) implements ManagedConnectionMetaData {
    @Override
    public String getEISProductName() {
        return "Reprise";
    }

    @Override
    public String getEISProductVersion() {
        return BuildInfo.current().version();
    }

    /** Returns 0, which means no limit. */
    @Override
    public int getMaxConnections() {
        return 0;
    }

    @Override
    public String getUserName() {
        return userName;
    }
}
