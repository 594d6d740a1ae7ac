package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.redo.EndpointRedo;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.feature.NodeApplications;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.log.CommitRange;
import io.reprise.broker.engine.log.Redo;
import io.reprise.broker.engine.replay.feed.AckReader;
import io.reprise.broker.engine.replay.feed.ReplayJoin;
import io.reprise.broker.engine.replay.feed.ReplayLocator;
import io.reprise.broker.engine.replay.feed.ReplayPlan;
import io.reprise.broker.engine.replay.point.ApplicationAccess;
import io.reprise.broker.engine.replay.point.ApplicationBean;
import io.reprise.broker.engine.replay.point.ChosenEndpoints;
import io.reprise.broker.engine.replay.point.ConsumedMessages;
import io.reprise.broker.engine.replay.point.RestorePointCatalog;
import io.reprise.broker.engine.replay.point.StoredPoint;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.state.EndpointSummary;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.replay.ConsumedPeriod;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryPreview;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryRisk;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/** Finds what a recovery must redo on each endpoint. Blocks on the database. */
final class RecoveryPlanner {

    private final VpnCore core;
    private final RecoveryRequest request;
    private final StoredPoint point;
    private final RecoveryCatalog recoveries;
    private final NodeApplications.Answers nodes;
    private final ApplicationAccess access;
    private final List<EndpointConfig> leftOut;
    private final List<Part> parts = new ArrayList<>();

    /** @param erased how many of the consumed messages in the log are erased */
    record Part(EndpointConfig endpoint, ConsumedMessages consumed, ReplayPlan replay, long erased) {

        long toRedo() {
            return consumed.logged().getLongCardinality() - erased;
        }

        long missing() {
            return consumed.missing() + erased;
        }
    }

    /** Throws {@code ACCESS_DENIED} if the caller may not restart one of the {@link #applications}. */
    RecoveryPlanner(VpnEpoch epoch, RecoveryRequest given, ApplicationAccess access) {
        this.access = access;
        core = epoch.core();
        RestorePointCatalog points = epoch.state(RestorePointCatalog.class);
        recoveries = epoch.state(RecoveryCatalog.class);
        point = points.require(given.restorePoint());
        nodes = access.nodes();
        RecoveryOptions options = optionsFor(point, given.options());
        List<String> leftOutQueues = given.endpoints().leftOutQueues();
        request = new RecoveryRequest(
                point.name(),
                ChosenEndpoints.without(core, namesIn(given.endpoints().named()), leftOutQueues),
                options);
        leftOut = leftOutQueues.stream()
                .flatMap(name -> Stream.ofNullable(core.directory().resolve(EndpointKind.QUEUE, name)))
                .toList();
        ConsumedPeriod period =
                new ConsumedPeriod(Optional.empty(), Optional.empty(), options.acceptGap(), point.name());
        ReplayRequest replay = new ReplayRequest(
                new ReplayStart.Beginning(),
                new ReplayEnd.WholeLog(),
                options.ratePerSecond(),
                "",
                true,
                Optional.of(period));
        Redo redo = new Redo(
                options.parallel() ? Redo.Kind.PARALLEL_RECOVERY : Redo.Kind.SERIAL_RECOVERY, options.dropSends(), 0);
        Roaring64Bitmap erased = ConsumedMessages.erased(core);
        for (EndpointConfig endpoint : ChosenEndpoints.resolve(core, request.endpoints())) {
            ReplayPlan whole =
                    ReplayLocator.of(epoch).locate(core.directory().replayLog(), endpoint, "", replay, false);
            ConsumedMessages consumed = ConsumedMessages.find(core, points, endpoint, period);
            parts.add(new Part(
                    endpoint,
                    consumed,
                    consumed.narrow(whole, redo),
                    erased.stream().filter(consumed.logged()::contains).count()));
        }
        access.requireControl(applications());
    }

    /** An application's beans can send to each other, so keeping their sends would repeat work. */
    private static RecoveryOptions optionsFor(StoredPoint point, RecoveryOptions given) {
        return point.applications().isEmpty()
                ? given
                : new RecoveryOptions(
                        true, given.parallel(), given.acceptGap(), given.ratePerSecond(), given.batchSize());
    }

    /** It never defaults to all endpoints, because other applications would repeat work that they have not lost. */
    private EndpointNames namesIn(EndpointNames given) {
        if (!point.applications().isEmpty() && !areThoseOfAStoppedRecovery(given)) {
            return point.endpoints().and(given);
        }
        EndpointNames names = given.equals(EndpointNames.ALL) ? point.endpoints() : given;
        if (names.equals(EndpointNames.ALL)) {
            throw new BrokerException(
                    ErrorCode.MISSING_PARAMETER,
                    point.label() + " is for the whole VPN, so the recovery must name the application's endpoints");
        }
        return names;
    }

    /** A recovery stores only the endpoints that it has. Its redo must not bring back a queue that it has left out. */
    private boolean areThoseOfAStoppedRecovery(EndpointNames names) {
        return stopped().anyMatch(begun -> begun.request().endpoints().equals(names));
    }

    private Stream<StoredRecovery> stopped() {
        return recoveries.unfinished().stream()
                .filter(begun -> begun.state() == RecoveryState.STOPPED
                        && begun.request().restorePoint().equals(point.name()));
    }

    boolean includes(EndpointConfig endpoint) {
        return parts.stream().anyMatch(part -> part.endpoint().id() == endpoint.id());
    }

    boolean leavesOut(EndpointConfig endpoint) {
        return leftOut.stream().anyMatch(queue -> queue.id() == endpoint.id());
    }

    /** Returns the request with the names of its endpoints. */
    RecoveryRequest request() {
        return request;
    }

    StoredPoint point() {
        return point;
    }

    /** Returns those to restart. A point for {@code shop-1.4.war} also restarts {@code shop-1.5.war}, whose beans now consume its endpoints. */
    List<String> applications() {
        Stream<String> consumers = redoneBeans().stream().map(ApplicationBean::application);
        return point.applications().isEmpty()
                ? List.of()
                : Stream.concat(point.applications().stream(), consumers)
                        .distinct()
                        .toList();
    }

    private List<ApplicationBean> redoneBeans() {
        return ApplicationBean.allOf(core, nodes).stream()
                .filter(bean -> endpoints().stream().anyMatch(bean::consumes))
                .toList();
    }

    NodeApplications.Answers nodes() {
        return nodes;
    }

    FreshStart freshStart() {
        return FreshStart.begin(applications(), access);
    }

    List<Part> parts() {
        return parts;
    }

    List<EndpointConfig> endpoints() {
        return parts.stream().map(Part::endpoint).toList();
    }

    RecoveryPlanner requireNoGap() {
        parts.forEach(part -> part.consumed().requireNoGap(part.endpoint()));
        return this;
    }

    void requireNoOtherReplay() {
        otherReplays().findFirst().ifPresent(refusal -> {
            throw new BrokerException(ErrorCode.NOT_ALLOWED, refusal);
        });
    }

    private Stream<String> otherReplays() {
        return endpoints().stream()
                .filter(this::hasOtherReplay)
                .map(endpoint -> "A replay to " + endpoint.label()
                        + " is running. Let it complete, or cancel it, before the recovery");
    }

    /** A replay from a restore point to a stopped endpoint is an interrupted recovery in single requests, and is replaced. */
    private boolean hasOtherReplay(EndpointConfig endpoint) {
        EndpointDispatch dispatch = core.dispatchOf(endpoint);
        EndpointSummary summary = dispatch.storedSummary();
        EndpointReplay replay = summary.replay();
        boolean hasWork =
                summary.replayedMessages() > 0 || (replay.state().holdsBack() && !ReplayJoin.isPending(replay));
        boolean isRecovery = EndpointRedo.of(dispatch).gate().isPresent()
                || (replay.scope().rollForward() != null && !endpoint.settings().egressEnabled());
        return hasWork && !isRecovery;
    }

    /** Returns the progress with which the redo begins. */
    StoredRecovery.Progress start() {
        Stream<String> gaps = parts.stream()
                .filter(part -> !part.consumed().gap().isEmpty())
                .map(part ->
                        "On " + part.endpoint().label() + ", " + part.consumed().gap() + ".");
        return new StoredRecovery.Progress(
                        RecoveryState.REDOING,
                        sum(Part::toRedo),
                        0,
                        0,
                        sum(Part::missing),
                        Stream.concat(gaps, omissions()).collect(Collectors.joining(" ")))
                .withRisks(risks())
                .withRisks(applicationRisks().notStopped());
    }

    RecoveryPreview preview() {
        return new RecoveryPreview(
                parts.stream().map(this::preview).toList(),
                warnings(),
                RiskLists.shorten(new Redaction(access)
                        .of(RiskLists.join(new AwaitedReplies(core).expectedOf(parts), risks()), applications())),
                new RedoEstimate(core, request.options()).of(parts));
    }

    private List<RecoveryRisk> risks() {
        return RiskLists.join(
                applicationRisks().beforeRestart(point),
                ConsumerRisks.find(core, point, endpoints(), request.options()));
    }

    /** Once delivery has stopped, the owner may have restarted an application already. */
    private ApplicationRisks applicationRisks() {
        FreshStart freshStart = stopped()
                .filter(begun -> endpoints().stream().allMatch(begun::includes))
                .map(begun -> new FreshStart(applications(), begun.freshStart().staleIds(), ""))
                .findAny()
                .orElseGet(this::freshStart);
        return new ApplicationRisks(core, nodes, endpoints(), freshStart);
    }

    private RecoveryPreview.Part preview(Part part) {
        EndpointConfig endpoint = part.endpoint();
        long waiting = core.callOnCommitter(state -> Optional.ofNullable(state.endpoint(endpoint.id()))
                .map(found -> found.publishedMessages()
                        + core.holdings(endpoint, state).incoming())
                .orElse(0L));
        return new RecoveryPreview.Part(
                endpoint.kind(),
                endpoint.name(),
                part.toRedo(),
                waiting,
                part.missing(),
                part.consumed().gap());
    }

    private List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        otherReplays().forEach(refusal -> warnings.add(refusal + "."));
        omissions().forEach(warnings::add);
        recoveries.standingBefore(point, endpoints()).map(LostWork::warning).ifPresent(warnings::add);
        if (!point.endpoints().equals(EndpointNames.ALL)) {
            core.directory().all().stream()
                    .filter(point::isFor)
                    .filter(named -> !includes(named))
                    .forEach(named ->
                            warnings.add("The point also names " + named.label() + ", which is not recovered."));
        }
        warnings.addAll(new ApplicationPlan(access, point, applications()).describe(redoneBeans()));
        if (request.options().batchSize() > 0) {
            warnings.add("Beans with container-managed transactions on the VPN's owner redo up to "
                    + request.options().batchSize()
                    + " messages in one transaction. A shared persistence context, REQUIRES_NEW and after-commit observers can change their results."
                    + " A batch that fails repeats what all its messages did outside the transaction.");
        }
        if (request.options().parallel()) {
            warnings.add(
                    "Consumers will work in parallel, so messages that depend on each other can give other results.");
        }
        warnings.add(
                request.options().dropSends()
                        ? "What consumers send in a redone transaction is dropped. Other outputs, such as HTTP calls, are repeated."
                        : "Consumers will send their outputs again, so a message between two recovered queues can come twice. The broker drops only those that repeat a duplicate id.");
        return warnings;
    }

    /** Describes the work that is not redone, although the log has no gap. */
    private Stream<String> omissions() {
        long repeated = repeatedAcks();
        String repeats = "Each message is redone once. Further deliveries since the point, as by a replay, are not: "
                + repeated + ".";
        return repeated == 0 ? erasures() : Stream.concat(erasures(), Stream.of(repeats));
    }

    private Stream<String> erasures() {
        return parts.stream()
                .filter(part -> part.erased() > 0)
                .map(part ->
                        "Erased messages of " + part.endpoint().label() + " cannot be redone: " + part.erased() + ".");
    }

    private long repeatedAcks() {
        Map<Long, Roaring64Bitmap> seen = new HashMap<>();
        parts.forEach(part -> seen.put(part.endpoint().id(), new Roaring64Bitmap()));
        LongAdder repeated = new LongAdder();
        new AckReader(core).visit(new CommitRange(point.commitNo() + 1, Long.MAX_VALUE), (group, msgId) -> {
            Roaring64Bitmap msgIds = seen.get(group.endpointId());
            if (msgIds != null && group.isLostAfter(point.commitNo())) {
                repeated.add(msgIds.contains(msgId) ? 1 : 0);
                msgIds.addLong(msgId);
            }
        });
        return repeated.sum();
    }

    private long sum(ToLongFunction<Part> count) {
        return parts.stream().mapToLong(count).sum();
    }
}
