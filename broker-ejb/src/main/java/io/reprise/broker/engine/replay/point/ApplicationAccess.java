package io.reprise.broker.engine.replay.point;

import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.engine.feature.NodeApplications;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides which applications a caller may name, see and restart. Deployments belong to the server, so a user with roles for one VPN gets
 * only those that have beans in it and in no other. An inactive bean could be in any VPN.
 *
 * <p>An instance serves one call. It asks the nodes at most once, so the call acts on the deployments that were checked. Not thread-safe.
 */
public final class ApplicationAccess {
    /** Stands for the name of an application that the caller may not see. */
    public static final String HIDDEN = "(hidden)";

    private final VpnEpoch epoch;
    private final boolean vpnOnly;
    private NodeApplications.@Nullable Answers nodes;

    public ApplicationAccess(VpnEpoch epoch, boolean vpnOnly) {
        this.epoch = epoch;
        this.vpnOnly = vpnOnly;
    }

    public static ApplicationAccess of(CallScope scope) {
        return new ApplicationAccess(scope.epoch(), scope.caller().vpnOnly());
    }

    public boolean isVpnOnly() {
        return vpnOnly;
    }

    /** Returns all applications, also those that the caller may not see. Blocks on the other nodes. */
    public NodeApplications.Answers nodes() {
        if (nodes == null) {
            nodes = epoch.applications(NodeApplications.Request.LIST);
        }
        return nodes;
    }

    public boolean allows(String application) {
        return !vpnOnly || nodes().belongsTo(application, epoch.core().store().vpn());
    }

    public String nameOf(String application) {
        return allows(application) ? application : HIDDEN;
    }

    /** Throws {@code ACCESS_DENIED} unless the caller may restart each of these that is deployed. */
    public void requireControl(List<String> applications) {
        if (!controls(applications)) {
            throw new BrokerException(
                    ErrorCode.ACCESS_DENIED,
                    "The recovery involves an application that needs the role reprise-admin for the whole server. "
                            + rule());
        }
    }

    public boolean controls(List<String> applications) {
        return applications.stream()
                .allMatch(name -> allows(name) || nodes().named(name).isEmpty());
    }

    String rule() {
        return "A role for VPN '" + epoch.core().store().vpn()
                + "' covers only applications that have message-driven beans, all of them active in that VPN";
    }
}
