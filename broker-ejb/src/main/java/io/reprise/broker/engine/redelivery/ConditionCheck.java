package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.OverflowControl;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.ConsumerTrouble;
import io.reprise.broker.engine.deliver.ConsumerTrouble.IdleDelivery;
import io.reprise.broker.engine.deliver.ConsumerTrouble.Suspect;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.redo.EndpointRedo;
import io.reprise.broker.engine.deliver.statistics.DispatchMetrics;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.object.ObjectDirectory;
import io.reprise.broker.engine.state.EndpointSummary;
import io.reprise.broker.engine.state.Holdings;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.EndpointCondition;
import io.reprise.broker.model.management.EndpointHealth;
import io.reprise.broker.model.management.MessageState;
import io.reprise.broker.model.management.WaitReason;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.push.RestDeliveryPointAttributes;
import io.reprise.broker.model.settings.AttributeValues;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Derives an endpoint's condition from its present state in memory, so that the condition clears with its cause. Used for one check. */
public final class ConditionCheck {
    /** After this time without a failure, a streak says nothing about the consumer any more. */
    private static final Duration STREAK_AGE = Duration.ofMinutes(5);

    /** A delivery that has run this long says more about the consumer than its earlier failures. */
    private static final Duration SLOW_DELIVERY = Duration.ofSeconds(5);

    /** These answers concern the credentials, so no message is to blame. */
    private static final Set<Integer> UNAUTHORIZED = Set.of(401, 403);

    private static final int DEAD_MESSAGE_QUEUE_FULL_PERCENT = 80;

    private static final String PAUSED = "Delivery is paused for a restore point.";

    private final VpnCore core;
    private final EndpointDispatch endpoint;
    private final EndpointSettings settings;
    private final EndpointSummary stored;
    private final DispatchMetrics metrics;
    private final ConsumerTrouble trouble;
    private final EffectiveSettings.Limit limit;
    private final long waiting;
    private final long staged;
    private final long behindReplay;
    private final IngressCheck ingress;
    private final Optional<String> leftovers;

    private ConditionCheck(VpnCore core, EndpointDispatch endpoint) {
        this.core = core;
        this.endpoint = endpoint;
        this.settings = endpoint.config().settings();
        this.stored = endpoint.storedSummary();
        this.metrics = endpoint.metrics();
        this.trouble = endpoint.trouble();
        this.limit = EffectiveSettings.deliveryLimit(endpoint);
        this.waiting = metrics.waiting(stored.messages());
        Holdings holdings = core.holdings(endpoint.config());
        this.staged = holdings.staged();
        this.behindReplay = holdings.behindReplay();
        this.ingress = new IngressCheck(core, endpoint, stored, metrics.counters());
        this.leftovers = LeftoverSubscriptions.describe(core.store().vpn(), endpoint.config(), trouble.namedFilters());
    }

    public static EndpointHealth of(VpnEpoch epoch, EndpointDispatch endpoint) {
        VpnCore core = epoch.core();
        ConditionCheck check = core.dispatch().betweenEntries(() -> new ConditionCheck(core, endpoint));
        return check.when(
                        !epoch.databaseFault().isEmpty(), EndpointCondition.UNAVAILABLE, "The database is unavailable.")
                .or(check::refusingSends)
                .or(check::consumerFault)
                .or(check::discarding)
                .or(check::nearlyFull)
                .or(check::deadLetters)
                .or(check::notConsumed)
                .or(check::leftoverSubscription)
                .map(check::withPause)
                .orElseGet(() -> check.health(EndpointCondition.OK, "", 0));
    }

    private Optional<EndpointHealth> consumerFault() {
        return webhookDown()
                .or(() -> when(
                        !trouble.unfinishedCommit().isEmpty(),
                        EndpointCondition.COMMIT_UNFINISHED,
                        trouble.unfinishedCommit()))
                .or(this::consumerPaused)
                .or(this::stuck)
                .or(() -> blocked().or(this::consumerFailing).map(this::withLatestAttempt));
    }

    private Optional<EndpointHealth> notConsumed() {
        return disabled()
                .or(() -> when(waitsFor(WaitReason.RESTORE_POINT), EndpointCondition.DISABLED, ""))
                .or(this::awaitingDrain)
                .or(() -> when(endpoint.redo().isStopped(), EndpointCondition.DISABLED, ""))
                .or(this::noConsumer)
                .or(this::fallingBehind);
    }

    /** A pause does not hide a fault, such as the stuck delivery that keeps it from draining. */
    private EndpointHealth withPause(EndpointHealth found) {
        return EndpointRedo.of(endpoint)
                .gate()
                .map(gate -> "Its messages wait until " + gate.label() + " has ended; see 'reprise recovery list'.")
                .or(() -> Optional.of(PAUSED).filter(text -> waitsFor(WaitReason.RESTORE_POINT)))
                .map(pause -> health(found.condition(), sentences(found.reason(), pause), found.msgId()))
                .orElse(found);
    }

    private boolean waitsFor(WaitReason reason) {
        return trouble.waitReasons().contains(reason);
    }

    /** Joins two sentences, either of which may be empty. */
    private static String sentences(String first, String second) {
        return (first + " " + second).strip();
    }

    private Optional<EndpointHealth> consumerPaused() {
        return trouble.pause()
                .map(pause -> health(
                        EndpointCondition.CONSUMER_PAUSED,
                        sentences(
                                "Bean '" + pause.consumer() + "' has been paused since " + time(pause.sinceMillis())
                                        + ": " + pause.describe() + "." + lastFailure(pause.msgId(), pause.cause()),
                                idleFor(SLOW_DELIVERY).map(this::describeOpen).orElse("")),
                        pause.msgId()));
    }

    /** A full endpoint is a symptom, so the reason goes on to say what its consumers are doing. */
    private Optional<EndpointHealth> refusingSends() {
        return ingress.describeRefusals()
                .map(reason -> consumerFault()
                        .or(this::notConsumed)
                        .map(cause -> health(
                                EndpointCondition.REFUSING_SENDS, sentences(reason, cause.reason()), cause.msgId()))
                        .orElseGet(() -> health(EndpointCondition.REFUSING_SENDS, reason, 0)));
    }

    private Optional<EndpointHealth> webhookDown() {
        String outage = trouble.webhookOutage();
        boolean unauthorized = UNAUTHORIZED.contains(trouble.lastHttpStatus())
                && (failsEverything() || suspect().isPresent());
        return when(!outage.isEmpty(), EndpointCondition.WEBHOOK_DOWN, "The webhook is down: " + outage + ".")
                .or(() -> when(
                        trouble.onlyWebhooks() && unauthorized,
                        EndpointCondition.WEBHOOK_DOWN,
                        "Requests are not authorized." + lastAnswer()))
                .or(() -> when(
                        trouble.onlyWebhooks() && failsEverything() && blocked().isEmpty(),
                        EndpointCondition.WEBHOOK_DOWN,
                        "The webhook's last " + trouble.failuresInARow() + " requests have failed." + lastAnswer()));
    }

    /** @param msgId 0 for whichever message failed last */
    private String lastFailure(long msgId, String saidSoFar) {
        String kind = endpoint.failures().kind(msgId == 0 ? trouble.lastFailedMsgId() : msgId);
        return kind.isEmpty() || saidSoFar.contains(kind) ? "" : " Last failure: " + kind + ".";
    }

    private String lastAnswer() {
        return trouble.lastHttpStatus() == 0
                ? ""
                : " The webhook answered " + trouble.lastHttpStatus() + " at " + time(trouble.lastFailureMillis())
                        + ".";
    }

    private EndpointHealth withLatestAttempt(EndpointHealth failing) {
        String present = idleFor(SLOW_DELIVERY)
                .map(open -> describeOpen(open) + " Earlier: ")
                .orElse("");
        return health(
                failing.condition(),
                present
                        + failing.reason()
                        + lastAnswer()
                        + lastFailure(failing.msgId(), failing.reason())
                        + describeBrake().orElseGet(() -> remedy(failing)),
                failing.msgId());
    }

    /** The adapter applies this brake. Only it knows whether a bean has {@code outageExceptions}, so the text states that condition. */
    private Optional<String> describeBrake() {
        return Optional.of(
                        " While its deliveries fail, a bean without outageExceptions slows each session down to one attempt a second."
                                + " To let the waiting messages through, name the exceptions of an outage in outageExceptions,"
                                + " or those of bad messages in rejectExceptions.")
                .filter(text -> trouble.hasBean()
                        && failsEverything()
                        && waiting > 0
                        && !endpoint.redo().isSerial());
    }

    /** A message without a counted attempt fails with an outage exception, which {@code rejectExceptions} cannot overrule. */
    private String remedy(EndpointHealth failing) {
        return failing.condition() == EndpointCondition.BLOCKED
                        && trouble.hasBean()
                        && endpoint.attempts(failing.msgId()) > 0
                        && !endpoint.redo().isSerial()
                ? " To dead-letter such messages at once, name the exception in the bean's rejectExceptions."
                : "";
    }

    /** Remote clients may acknowledge in batches, so they are stuck only if other messages wait. */
    private Optional<EndpointHealth> stuck() {
        return idleFor(core.stuckDeliveryAge())
                .filter(open -> !open.remote() || waiting > 0)
                .map(open -> health(EndpointCondition.STUCK, describeOpen(open), open.msgId()));
    }

    private Optional<IdleDelivery> idleFor(Duration age) {
        return trouble.longestIdle().filter(open -> core.clock().millis() - open.sinceMillis() >= age.toMillis());
    }

    private String describeOpen(IdleDelivery open) {
        return "Consumer '" + open.clientName() + "' on node '" + (open.node().isEmpty() ? core.node() : open.node())
                + "' has had message " + open.msgId() + " for " + (core.clock().millis() - open.sinceMillis()) / 1_000
                + " s without finishing it.";
    }

    private Optional<EndpointHealth> blocked() {
        return suspect()
                .filter(suspect -> holdsUpEndpoint(suspect) || suspect.holdsUpKey())
                .map(suspect -> health(EndpointCondition.BLOCKED, describeBlocking(suspect), suspect.msgId()));
    }

    private String describeBlocking(Suspect suspect) {
        return holdsUpEndpoint(suspect)
                ? describe(suspect) + "; " + waitingBehind(suspect) + " waiting behind it."
                : describe(suspect) + " and holds up later messages with its key.";
    }

    /** A message holds up the whole endpoint if nothing else is being delivered. A delay usually lets others overtake it. */
    private boolean holdsUpEndpoint(Suspect suspect) {
        return waitingBehind(suspect) > 0
                && suspect.failsAlone()
                && (suspect.state() != MessageState.DELAYED || suspect.keepsPlace())
                && metrics.inFlight() <= 1;
    }

    private long waitingBehind(Suspect suspect) {
        boolean waitsItself = suspect.state() == MessageState.FREE || suspect.state() == MessageState.BUFFERED;
        return waiting - (waitsItself ? 1 : 0);
    }

    private Optional<EndpointHealth> consumerFailing() {
        long crashing = trouble.crashingMsgId();
        if (crashing != 0) {
            String reason = "Consumers keep losing their connection while they have message " + crashing + ".";
            return Optional.of(health(EndpointCondition.CONSUMER_FAILING, reason, crashing));
        }
        if (failsEverything()) {
            String reason = "The last " + trouble.failuresInARow() + " deliveries have failed.";
            return Optional.of(health(
                    EndpointCondition.CONSUMER_FAILING,
                    reason,
                    suspect().map(Suspect::msgId).orElse(0L)));
        }
        return suspect()
                .map(suspect -> health(EndpointCondition.CONSUMER_FAILING, describe(suspect) + ".", suspect.msgId()));
    }

    /** Without a consumer, the missing consumer is the problem. */
    private Optional<Suspect> suspect() {
        return trouble.suspect().filter(suspect -> metrics.activeFlows() > 0);
    }

    private static String describe(Suspect suspect) {
        return "Message " + suspect.msgId() + " has failed " + suspect.attempts() + " times";
    }

    /** The streak matters while it is recent, and failed messages may remain here or on the dead message queue. */
    private boolean failsEverything() {
        return trouble.failuresInARow() >= ConsumerTrouble.MIN_FAILURES
                && metrics.activeFlows() > 0
                && core.clock().millis() - trouble.lastFailureMillis() < STREAK_AGE.toMillis()
                && (stored.messages() > 0 || hasDeadLetters());
    }

    /** An endpoint without a dead message queue deletes its failed messages, so nothing but time or success clears the streak. */
    private boolean hasDeadLetters() {
        return settings.deadMsgQueue()
                .map(name -> core.directory().byName(EndpointKind.QUEUE, name.text()))
                .map(queue -> core.dispatch().endpoint(queue.id()))
                .map(queue -> queue.storedSummary().messages() > 0)
                .orElse(true);
    }

    private Optional<EndpointHealth> nearlyFull() {
        double percent = quotaUsedPercent();
        long overflowed =
                OverflowControl.discardsOld(settings) ? metrics.counters().overflowed() : 0;
        return when(
                percent > (isDeadMessageQueue() ? DEAD_MESSAGE_QUEUE_FULL_PERCENT : IngressCheck.FULL_PERCENT),
                EndpointCondition.NEARLY_FULL,
                (long) percent + " % of the quota is used."
                        + (overflowed == 0
                                ? ""
                                : " The oldest messages are removed to make room; " + overflowed + " so far."));
    }

    private double quotaUsedPercent() {
        long quotaBytes = settings.maxSpoolBytes();
        return quotaBytes == 0 ? 0 : 100.0 * stored.usedBytes() / quotaBytes;
    }

    private Optional<EndpointHealth> deadLetters() {
        return when(
                        metrics.held() > 0,
                        EndpointCondition.DEAD_LETTERS,
                        count(metrics.held(), "message is", "messages are")
                                + " held: "
                                + core.room()
                                        .explainHeldExpired(endpoint.config())
                                        .orElseGet(this::whyHeld)
                                + ".")
                .or(() -> when(
                        isDeadMessageQueue() && waiting + behindReplay > 0 && metrics.flows() == 0,
                        EndpointCondition.DEAD_LETTERS,
                        count(waiting, "dead letter waits", "dead letters wait") + " to be retried or deleted."
                                + describeBehindReplay()));
    }

    private String describeBehindReplay() {
        return behindReplay == 0 ? "" : " " + count(behindReplay, "more waits", "more wait") + " behind a replay.";
    }

    private String whyHeld() {
        return isDeadMessageQueue() && settings.deadMsgQueue().isEmpty()
                ? "corrupt, rejected by a bean, or at the delivery limit"
                : "corrupt, or refused by the dead message queue";
    }

    private boolean isDeadMessageQueue() {
        return endpoint.receivesDeadLetters() || endpoint.config().isDefaultDeadMessageQueue();
    }

    private Optional<EndpointHealth> discarding() {
        return ingress.describeDiscards().map(reason -> health(EndpointCondition.DISCARDING, reason, 0));
    }

    private Optional<EndpointHealth> disabled() {
        String reason = settings.ingressEnabled() ? "Delivery is disabled." : "Publishing and delivery are disabled.";
        return when(waitsFor(WaitReason.EGRESS_DISABLED), EndpointCondition.DISABLED, reason)
                .or(() -> when(!settings.ingressEnabled(), EndpointCondition.DISABLED, "Publishing is disabled."));
    }

    private Optional<EndpointHealth> awaitingDrain() {
        return when(
                staged > 0,
                EndpointCondition.AWAITING_DRAIN,
                count(staged, "message waits", "messages wait")
                        + " until 'reprise migrate drain' has moved the older ones from Artemis.");
    }

    private Optional<EndpointHealth> noConsumer() {
        if (waiting == 0) {
            return Optional.empty();
        }
        String backlog = count(waiting, "message waits", "messages wait");
        return metrics.flows() == 0
                ? Optional.of(health(
                        EndpointCondition.NO_CONSUMER,
                        backlog + ", and " + absentConsumer() + "." + describeBehindReplay(),
                        0))
                : when(
                        trouble.selectsNothing() && metrics.inFlight() == 0,
                        EndpointCondition.NO_SELECTOR_MATCH,
                        backlog + ", and no active consumer's selector matches.");
    }

    private String absentConsumer() {
        ObjectDirectory objects = core.directory().objects();
        return objects.of(ObjectKind.QUEUE_BINDING).stream()
                .filter(binding -> settings.kind() == EndpointKind.QUEUE
                        && binding.name().name().equals(endpoint.config().name()))
                .flatMap(
                        binding -> Stream.ofNullable(objects.find(binding.name().owner())))
                .map(point -> "its webhook '" + point.name().name() + "' is " + whyAbsent(point.values()))
                .findFirst()
                .orElse("no consumer is bound");
    }

    private static String whyAbsent(AttributeValues point) {
        if (!point.get(RestDeliveryPointAttributes.ENABLED)) {
            return "disabled";
        }
        return point.get(RestDeliveryPointAttributes.PAUSED) ? "paused" : "not bound";
    }

    private Optional<EndpointHealth> fallingBehind() {
        return endpoint.trend()
                .describeLag(core.clock().millis(), waiting, metrics.counters().acknowledged())
                .map(reason -> health(EndpointCondition.FALLING_BEHIND, reason, 0))
                .or(() -> idleFor(core.stuckDeliveryAge())
                        .map(open -> health(EndpointCondition.FALLING_BEHIND, describeOpen(open), 0)));
    }

    private Optional<EndpointHealth> leftoverSubscription() {
        return leftovers.map(reason -> health(EndpointCondition.LEFTOVER_SUBSCRIPTION, reason, 0));
    }

    static String time(long millis) {
        return Instant.ofEpochSecond(millis / 1_000).toString();
    }

    static String count(long number, String singular, String plural) {
        return number + " " + (number == 1 ? singular : plural);
    }

    private Optional<EndpointHealth> when(boolean holds, EndpointCondition condition, String reason) {
        return holds ? Optional.of(health(condition, reason, 0)) : Optional.empty();
    }

    private EndpointHealth health(EndpointCondition condition, String reason, long msgId) {
        return new EndpointHealth(
                condition,
                reason,
                msgId,
                limit.deliveries(),
                limit.source(),
                (long) quotaUsedPercent(),
                trouble.waitReasons(),
                trouble.pause(),
                leftovers);
    }
}
