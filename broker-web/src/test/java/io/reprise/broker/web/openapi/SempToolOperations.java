package io.reprise.broker.web.openapi;

import io.reprise.broker.model.error.ErrorCode;
import java.util.List;

/** Descriptions of the resources that exist for SEMP tools. */
final class SempToolOperations {
    private static final String UNCHANGED = "Succeeds if the given values are those of the default client profile.";

    private SempToolOperations() {}

    static List<Description> all() {
        return List.of(
                Description.of("AboutResource.server", "Links to the VPNs. The broker has no attributes of its own.")
                        .object("Broker"),
                Description.of("AboutResource.index", "The broker's version and commit.")
                        .object("About"),
                Description.of("AboutResource.api", "The SEMP version that the API follows.")
                        .object("AboutApi"),
                Description.of("AboutResource.user", "The caller's name and access level.")
                        .object("AboutUser"),
                Description.of("AboutResource.vpns", "Lists the caller's access level by VPN.")
                        .list("AboutUserMsgVpn"),
                Description.of("ClientProfiles.list", "Lists the only client profile, default.")
                        .list("MsgVpnClientProfile"),
                Description.of("ClientProfiles.read", "The default client profile.")
                        .object("MsgVpnClientProfile"),
                Description.of("ClientProfiles.change", UNCHANGED)
                        .accepts("MsgVpnClientProfile", "{}")
                        .object("MsgVpnClientProfile")
                        .failsWith(ErrorCode.NOT_SUPPORTED),
                Description.of("ClientProfiles.replace", UNCHANGED)
                        .accepts("MsgVpnClientProfile", "{}")
                        .object("MsgVpnClientProfile")
                        .failsWith(ErrorCode.NOT_SUPPORTED),
                Description.of("ClearStats.ofVpn", "Resets the VPN's traffic counters.")
                        .accepts("Nothing", "{}"),
                Description.of("ClearStats.ofEndpoint", "Resets the {endpoint}'s traffic counters.")
                        .accepts("Nothing", "{}"));
    }
}
