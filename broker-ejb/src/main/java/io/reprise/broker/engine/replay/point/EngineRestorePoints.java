package io.reprise.broker.engine.replay.point;

import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.engine.replay.feed.LogReader;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.replay.BackupPosition;
import io.reprise.broker.model.replay.DeliveryPause;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.RestorePoint;
import io.reprise.broker.model.replay.RestorePointPreview;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.replay.RestorePoints;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** An administrator's access to restore points and pauses. Each call uses the VPN's current ownership epoch. Thread-safe. */
public record EngineRestorePoints(CallScope scope) implements RestorePoints {
    @Override
    public RestorePoint create(RestorePointRequest given) {
        RestorePointRequest request = withBeans(given);
        if (request.pauseId().isEmpty()) {
            InstantSource clock = scope.core().clock();
            catalog()
                    .create(
                            request,
                            state -> new PointPosition(
                                    RestorePoint.Source.POSITION, state.lastCommitNo(), clock.millis(), Map.of()));
        } else {
            createDuringPause(request);
        }
        return get(request.name());
    }

    @Override
    public RestorePoint createForBackup(RestorePointRequest request, BackupPosition backup) {
        if (!request.pauseId().isEmpty()) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "position of a restore point",
                    "both a pause and a backup",
                    "one of the two");
        }
        BackupLocator locator = new BackupLocator(scope.core(), scope.epoch().originBits());
        PointPosition position = LogReader.translatingReadFailures(() -> locator.locate(backup));
        catalog().create(withBeans(request), state -> position);
        return get(request.name());
    }

    @Override
    public RestorePointPreview preview(List<String> applications, EndpointNames others) {
        return ApplicationEndpoints.find(scope.core(), ApplicationAccess.of(scope), applications, others);
    }

    /** Adds the endpoints of the applications' beans, and those that the pause names. */
    private RestorePointRequest withBeans(RestorePointRequest request) {
        if (request.applications().isEmpty()) {
            return request;
        }
        EndpointNames paused = request.pauseId().isEmpty()
                ? EndpointNames.ALL
                : deliveryPauses().endpoints(request.pauseId());
        RestorePointPreview found =
                preview(request.applications(), request.endpoints().and(paused));
        return request.of(found.endpoints()).ofApplications(found.applications());
    }

    private void createDuringPause(RestorePointRequest request) {
        EndpointNames paused = deliveryPauses().endpoints(request.pauseId());
        if (!request.applications().isEmpty()) {
            // A pause of the whole VPN includes every application.
            paused = paused.equals(EndpointNames.ALL)
                    ? request.endpoints()
                    : ChosenEndpoints.canonical(scope.core(), paused);
        }
        if (!request.endpoints().equals(EndpointNames.ALL) && !hasSameNames(request.endpoints(), paused)) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "endpoints of a restore point during a pause",
                    "not those of the pause",
                    "the same names, or none");
        }
        PointPosition position =
                LogReader.translatingReadFailures(() -> deliveryPauses().position(request.pauseId()));
        catalog().create(request.of(paused), state -> position);
    }

    private static boolean hasSameNames(EndpointNames one, EndpointNames other) {
        return Set.copyOf(one.queues()).equals(Set.copyOf(other.queues()))
                && Set.copyOf(one.topicEndpoints()).equals(Set.copyOf(other.topicEndpoints()));
    }

    @Override
    public List<RestorePoint> list() {
        ApplicationAccess access = ApplicationAccess.of(scope);
        return LogReader.translatingReadFailures(catalog().coverage()::update).stream()
                .map(point -> new RestorePoint(
                        point.name(),
                        point.time(),
                        point.commitNo(),
                        point.source(),
                        point.endpoints(),
                        point.covered(),
                        point.applications().stream().map(access::nameOf).toList()))
                .toList();
    }

    @Override
    public RestorePoint get(String name) {
        return list().stream()
                .filter(point -> point.name().equals(name))
                .findFirst()
                .orElseThrow(() -> catalog().notFound(name));
    }

    @Override
    public void delete(String name) {
        catalog().delete(name);
    }

    @Override
    public DeliveryPause pause(EndpointNames endpoints, Duration limit) {
        // The backup would otherwise run, and could overwrite the one that is being restored.
        catalog()
                .recoveries()
                .requireNoneSince(
                        scope.core().summary().lastCommitNo(), ChosenEndpoints.resolve(scope.core(), endpoints));
        return deliveryPauses().begin(endpoints, limit);
    }

    @Override
    public DeliveryPause pauseStatus(String id) {
        return deliveryPauses().status(id);
    }

    @Override
    public List<DeliveryPause> pauses() {
        return deliveryPauses().all();
    }

    @Override
    public void resume(String id) {
        deliveryPauses().resume(id);
    }

    private RestorePointCatalog catalog() {
        return scope.epoch().state(RestorePointCatalog.class);
    }

    private DeliveryPauses deliveryPauses() {
        return scope.epoch().state(DeliveryPauses.class);
    }
}
