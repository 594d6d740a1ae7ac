package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.change.ConfigurationDraft;
import io.reprise.broker.engine.change.EndpointSteps;
import io.reprise.broker.engine.endpoint.SettingSources;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.spi.transfer.Transfers;

/**
 * Durable subscriptions that were copied from Artemis, which records neither whether one is shared nor its selector as the client wrote it.
 * The first subscriber supplies both, and keeps the messages.
 */
final class AdoptedSubscriptions {
    private AdoptedSubscriptions() {}

    /** As on Artemis, whoever may subscribe to the topic can use the subscription. */
    static EndpointSettings settings(String selector) {
        return EndpointSettings.standard(EndpointKind.TOPIC_ENDPOINT)
                .shared()
                .with(EndpointAttributes.SELECTOR, selector)
                .with(EndpointAttributes.OWNER, Transfers.NO_OWNER_YET)
                .with(EndpointAttributes.PERMISSION, Permission.DELETE);
    }

    static boolean isUnclaimed(EndpointView view) {
        return view.settings().owner().equals(Transfers.NO_OWNER_YET);
    }

    /** Gives the subscription to the caller, unless another was first. A permission that an administrator has set stays. */
    static void claim(CallScope scope, EndpointView view, DurableSubscription request, Permission forOthers) {
        scope.require(view.kind(), view.name(), Permission.CONSUME);
        Permission present = view.settings().permission();
        EndpointSettings settings = view.settings()
                .with(EndpointAttributes.OWNER, scope.username())
                .with(EndpointAttributes.PERMISSION, present == Permission.DELETE ? forOthers : present)
                .with(EndpointAttributes.SELECTOR, request.selector())
                .with(
                        EndpointAttributes.ACCESS_TYPE,
                        request.sharing() == DurableSubscription.Sharing.SHARED
                                ? AccessType.NON_EXCLUSIVE
                                : AccessType.EXCLUSIVE);
        EndpointSteps.requireSelector(settings);
        try {
            ConfigurationDraft.commit(
                    scope.core(),
                    draft -> new EndpointSteps(draft)
                            .change(view.kind(), view.name(), settings, view.version(), SettingSources.APPLICATION));
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.VERSION_CONFLICT) {
                throw e;
            }
        }
    }
}
