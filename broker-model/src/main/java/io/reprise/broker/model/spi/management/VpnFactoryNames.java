package io.reprise.broker.model.spi.management;

/** The JNDI names of the VPNs' connection factories. */
public final class VpnFactoryNames {
    /** The adapter's {@code ironjacamar.xml} binds this context. */
    public static final String CONTEXT = "java:/jms/RepriseVpn";

    private VpnFactoryNames() {}

    public static String of(String vpnName) {
        return CONTEXT + "/" + vpnName;
    }
}
