package io.reprise.broker.engine.cluster.management;

import io.reprise.broker.engine.change.VpnDefinitions;
import io.reprise.broker.model.erasure.Erasures;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.ReplayLogAdministration;
import io.reprise.broker.model.management.Transactions;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.management.VpnTraffic;
import io.reprise.broker.model.object.VpnObjects;
import io.reprise.broker.model.replay.Recoveries;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.replay.RestorePoints;
import io.reprise.broker.model.session.SessionRecords;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.transfer.Transfers;
import io.reprise.broker.model.vpn.Replay;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The fixed list of methods that another node may call. They are identified by signature, so later versions can add methods. */
public final class ForwardedMethods {
    static final Set<Class<?>> INTERFACES = Set.of(
            VpnManagement.class,
            AdministrationSpi.class,
            VpnDefinitions.class,
            VpnEndpoints.class,
            EndpointMessages.class,
            VpnObjects.class,
            VpnTraffic.class,
            Transactions.class,
            Transfers.class,
            SessionRecords.class,
            Replay.class,
            RestorePoints.class,
            Recoveries.class,
            Erasures.class,
            ReplayLogAdministration.class,
            ReplayLog.class);

    private static final Map<String, Method> BY_SIGNATURE =
            all().collect(Collectors.toMap(ForwardedMethods::signature, method -> method));

    private ForwardedMethods() {}

    public static Stream<Method> all() {
        return INTERFACES.stream().flatMap(type -> Stream.of(type.getMethods())).distinct();
    }

    public static String signature(Method method) {
        return method.getDeclaringClass().getSimpleName() + "." + method.getName()
                + Stream.of(method.getParameterTypes())
                        .map(Class::getSimpleName)
                        .collect(Collectors.joining(",", "(", ")"));
    }

    static Method find(String signature) {
        Method method = BY_SIGNATURE.get(signature);
        if (method == null) {
            throw new BrokerException(
                    ErrorCode.NOT_SUPPORTED,
                    "The VPN's owner does not support " + signature + "; it may run an older version");
        }
        return method;
    }
}
