package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.deliver.redo.RecoveryGate;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.redelivery.EngineMessages;
import io.reprise.broker.engine.replay.feed.LogReader;
import io.reprise.broker.engine.replay.point.ApplicationAccess;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.ActionOutcome;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.replay.Recoveries;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryPreview;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** An administrator's access to recoveries. Each call uses the VPN's current ownership epoch. Thread-safe. */
public record EngineRecoveries(CallScope scope) implements Recoveries {

    private static final System.Logger LOG = SafeLogger.of(EngineRecoveries.class);

    /** How long a skip waits for a running attempt. It takes effect when that ends in any case. */
    private static final Duration SKIP_WAIT = Duration.ofSeconds(5);

    @Override
    public RecoveryPreview preview(RecoveryRequest request) {
        scope.core().awaitSends();
        return LogReader.translatingReadFailures(() -> new RecoveryPlanner(scope.epoch(), request, access()).preview());
    }

    @Override
    public RecoveryStatus begin(RecoveryRequest request) {
        scope.core().awaitSends();
        return get(LogReader.translatingReadFailures(() -> new RecoverySteps(scope.epoch()).begin(request, access())));
    }

    @Override
    public RecoveryStatus redo(long id, RecoveryOptions options) {
        return LogReader.translatingReadFailures(() -> {
            new RecoverySteps(scope.epoch()).redo(id, options, access());
            return get(id);
        });
    }

    @Override
    public RecoveryStatus skip(long id, long msgId) {
        StoredRecovery recovery = catalog().require(id);
        Optional<Consumption> head =
                new RecoveryCheck(scope.core(), recovery).gate().flatMap(RecoveryGate::head);
        EndpointConfig endpoint = head.filter(work -> work.msgId() == msgId)
                .map(work -> scope.directory().byId(work.endpointId()))
                .orElseThrow(() -> new BrokerException(
                        ErrorCode.NOT_ALLOWED,
                        "Cannot skip message " + msgId + ": " + recovery.label() + " waits at "
                                + head.map(work -> "message " + work.msgId()).orElse("no message")));
        ActionOutcome outcome = new EngineMessages(scope, endpoint.kind(), endpoint.name())
                .act(msgId, new MessageAction.Delete(), SKIP_WAIT);
        LOG.log(
                System.Logger.Level.WARNING,
                "Skipping message " + msgId + " of " + endpoint.label() + " in " + recovery.label() + ": " + outcome);
        return get(id);
    }

    @Override
    public RecoveryStatus cancel(long id) {
        new RecoverySteps(scope.epoch()).cancel(id, access());
        return get(id);
    }

    @Override
    public RecoveryStatus get(long id) {
        new RecoverySteps(scope.epoch()).runOnce();
        return catalog().statusOf(catalog().require(id), access());
    }

    @Override
    public List<RecoveryStatus> list() {
        ApplicationAccess access = access();
        return catalog().all().stream()
                .map(recovery -> catalog().statusOf(recovery, access))
                .toList();
    }

    private ApplicationAccess access() {
        return ApplicationAccess.of(scope);
    }

    private RecoveryCatalog catalog() {
        return scope.epoch().state(RecoveryCatalog.class);
    }
}
