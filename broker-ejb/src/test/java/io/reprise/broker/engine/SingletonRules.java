package io.reprise.broker.engine;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.lang.ArchRule;
import io.reprise.broker.model.management.ReplayLogAdministration;
import io.reprise.broker.model.management.VpnAdministration;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.vpn.MessageVpn;
import java.util.Set;
import java.util.stream.Stream;

/** The rule that the adapter and the web module share. */
public final class SingletonRules {
    /** These methods exist for embedding programs. Inside the EAR, a feature is reached through its singleton. */
    public static final ArchRule NO_BYPASS = noClasses()
            .should()
            .accessTargetWhere(describe(
                    "the Routing, Replay or Redelivery singleton offers the operation", SingletonRules::bypasses));

    private SingletonRules() {}

    private static boolean bypasses(JavaAccess<?> access) {
        String method = access.getName();
        if (access.getTargetOwner().isEquivalentTo(MessageVpn.class)) {
            return Set.of("bind", "browse", "createTemporary", "endpoints").contains(method);
        }
        return access.getTargetOwner().isEquivalentTo(VpnAdministration.class)
                && (Set.of("replays", "messages").contains(method)
                        || Stream.of(VpnEndpoints.class, ReplayLogAdministration.class)
                                .flatMap(type -> Stream.of(type.getMethods()))
                                .anyMatch(each -> each.getName().equals(method)));
    }
}
