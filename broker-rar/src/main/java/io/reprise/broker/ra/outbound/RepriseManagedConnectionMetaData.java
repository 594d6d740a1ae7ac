package io.reprise.broker.ra.outbound;

import jakarta.resource.spi.ManagedConnectionMetaData;

/**
 * The metadata that a managed connection reports to the container.
 *
 * @param userName empty if no user name was given
 */
record RepriseManagedConnectionMetaData(String userName) implements ManagedConnectionMetaData {
    @Override
    public String getEISProductName() {
        return "Reprise";
    }

    @Override
    public String getEISProductVersion() {
        String version = RepriseManagedConnectionMetaData.class.getPackage().getImplementationVersion();
        return version == null ? "development" : version;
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
