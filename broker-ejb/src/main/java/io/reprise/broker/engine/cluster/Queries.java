package io.reprise.broker.engine.cluster;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Routes calls that have no lasting effect, and can therefore be repeated when their answer is lost. */
public final class Queries {
    private Queries() {}

    /** Like {@link Routes#call}, but also asks the next owner if the link ends during the call. */
    public static <T extends @Nullable Object> T atOwner(
            Routes routes, String vpnName, Supplier<T> local, Function<Link, T> remote) {
        return routes.call(vpnName, local, link -> {
            try {
                return remote.apply(link);
            } catch (BrokerException e) {
                throw isUnanswered(e) ? new NotExecutedException(String.valueOf(e.getMessage())) : e;
            }
        });
    }

    /** Asks the owner if it is reachable now, and otherwise this node's engine. */
    public static <T extends @Nullable Object> T withoutWaiting(
            Routes routes, String vpnName, Supplier<T> local, Function<Link, T> remote) {
        Link link = routes.link(vpnName);
        if (link != null) {
            try {
                return remote.apply(link);
            } catch (BrokerException e) {
                if (!isUnanswered(e)) {
                    throw e;
                }
            }
        }
        return local.get();
    }

    /** Returns whether a request failed because its {@link Link} ended or the owner was giving the VPN up. */
    public static boolean isUnanswered(BrokerException failure) {
        return failure instanceof NotExecutedException || failure.code() == ErrorCode.OUTCOME_UNKNOWN;
    }
}
