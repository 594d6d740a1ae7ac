package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.ConsumerTrouble;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.redo.EndpointRedo;
import io.reprise.broker.engine.deliver.redo.RecoveryGate;
import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.replay.point.AwaitedCommits;
import io.reprise.broker.engine.state.EndpointSummary;
import io.reprise.broker.model.management.MessageState;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RecoveryStatus;
import io.reprise.broker.model.replay.ReplayState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Works out how far a recovery is. Its row changes only from step to step, so the rest comes from the replays to its endpoints.
 *
 * <ol>
 *   <li>{@link #counted} adds up the messages that those replays have redone or skipped.
 *   <li>{@link #outcome} says whether the recovery has failed or finished. {@link RecoverySteps} then stores that.
 *   <li>{@link #status} adds what it is waiting for: open transactions, a consumer, or one message.
 * </ol>
 *
 * <p>For example, 57 of 201 orders are redone, and the bean throws on the next. There is no outcome yet, and the status names that order.
 * If an operator skips it, the outcome will be {@code INCOMPLETE}, with 200 redone. Only {@link #status} and {@link #describeOpenWork} can block.
 */
record RecoveryCheck(VpnCore core, StoredRecovery recovery) {

    private static final long SLOW_MILLIS = 10_000;

    List<EndpointDispatch> endpoints() {
        return recovery.generations().keySet().stream()
                .flatMap(id -> Stream.ofNullable(core.dispatch().endpoint(id)))
                .toList();
    }

    Optional<RecoveryGate> gate() {
        return recovery.state() == RecoveryState.REDOING
                ? endpoints().stream()
                        .findAny()
                        .flatMap(endpoint -> EndpointRedo.of(endpoint).gate())
                : Optional.empty();
    }

    /** Returns the stored progress with the current counts. */
    StoredRecovery.Progress counted() {
        StoredRecovery.Progress stored = recovery.progress();
        if (stored.state() != RecoveryState.REDOING) {
            return stored;
        }
        long redone = 0;
        long skipped = 0;
        for (EndpointDispatch endpoint : endpoints()) {
            EndpointSummary summary = endpoint.storedSummary();
            // A failed replay has dropped its remaining copies, so its count is unknown.
            if (summary.replay().state() != ReplayState.FAILED) {
                long unconsumed = summary.unconsumed().deadLettered()
                        + summary.unconsumed().discarded();
                redone += summary.replay().fedMsgs() - summary.replayedMessages() - unconsumed;
                skipped += unconsumed;
            }
        }
        return stored.withCounts(redone, skipped);
    }

    /** Returns the state to which the recovery must move by itself, if any. */
    Optional<StoredRecovery.Progress> outcome() {
        if (recovery.state() == RecoveryState.FAILED || recovery.state().hasEnded()) {
            return Optional.empty();
        }
        boolean isDone = gate().isPresent()
                && !recovery.awaitsRestart()
                && endpoints().stream()
                        .allMatch(endpoint -> endpoint.storedSummary().replay().state() == ReplayState.COMPLETE)
                && gate().filter(RecoveryGate::isCommitting).isEmpty();
        return failure()
                .map(reason -> counted().become(RecoveryState.FAILED, reason))
                .or(() -> isDone ? Optional.of(ended()) : Optional.empty());
    }

    private Optional<String> failure() {
        if (endpoints().size() < recovery.generations().size()) {
            return Optional.of("One of its endpoints was deleted. Cancel the recovery, or begin another.");
        }
        return gate().flatMap(gate -> gate.overtaken()
                .map(work -> "The order was lost: " + name(work) + " failed, and a later message was committed.")
                .or(() -> endpoints().stream()
                        .filter(endpoint -> endpoint.storedSummary().replay().state() == ReplayState.FAILED)
                        .findFirst()
                        .map(endpoint -> "The replay to " + endpoint.config().label() + " failed. "
                                + endpoint.storedSummary().replay().failure().text())));
    }

    private StoredRecovery.Progress ended() {
        StoredRecovery.Progress counts = counted();
        long skipped = counts.total() - counts.redone();
        String reason = (counts.reason()
                        + (skipped > 0 ? " Messages skipped, deleted or dead-lettered: " + skipped + "." : ""))
                .strip();
        return counts.withCounts(counts.redone(), skipped)
                .become(reason.isEmpty() ? RecoveryState.COMPLETE : RecoveryState.INCOMPLETE, reason);
    }

    RecoveryStatus status(AwaitedCommits commits, Optional<Duration> remainingTime) {
        StoredRecovery.Progress progress = counted();
        Optional<String> pause =
                recovery.awaitsRestart() ? Optional.of(recovery.freshStart().obstacle()) : pause();
        // Skipping a message would not end a pause, so none is named.
        Optional<Consumption> head = pause.isPresent() ? Optional.empty() : gate().flatMap(RecoveryGate::head);
        if (progress.state() == RecoveryState.STOPPED) {
            String open = describeOpenWork(commits);
            String awaited = open.isEmpty() ? recovery.freshStart().obstacle() : open;
            progress = awaited.isEmpty() ? progress : progress.become(RecoveryState.STOPPING, awaited);
        } else if (progress.state() == RecoveryState.REDOING) {
            progress = progress.become(RecoveryState.REDOING, pause.orElseGet(() -> describeWait(head)));
        }
        boolean isWaiting = !progress.reason().isEmpty();
        return new RecoveryStatus(
                recovery.id(),
                recovery.request(),
                Instant.ofEpochMilli(recovery.timeMillis()),
                progress.reportedState(),
                progress.total(),
                progress.redone(),
                progress.skipped(),
                progress.missing(),
                progress.reason().isEmpty() ? 0 : head.map(Consumption::msgId).orElse(0L),
                progress.reason(),
                !progress.reason().isEmpty() && head.filter(this::hasFailed).isPresent(),
                progress.differing().transactions(),
                progress.differing().firstMsgId(),
                RiskLists.shorten(progress.risks()),
                remainingTime.filter(time -> !isWaiting));
    }

    private String describeWait(Optional<Consumption> head) {
        String obstacle = head.map(this::obstacle).orElseGet(this::obstacleOfAny);
        return obstacle.isEmpty() ? "" : (obstacle + " " + new AwaitedReplies(core).describeHeldBy(recovery)).strip();
    }

    /** Returns an empty text once all deliveries and their commits have ended. */
    String describeOpenWork(AwaitedCommits commits) {
        long open = core.callOnCommitter(state -> endpoints().stream()
                .mapToLong(endpoint -> endpoint.restorePointGate().openDeliveries(core.dispatch(), state))
                .sum());
        return open == 0 ? AwaitedCommits.summarize(commits.check(true)) : "Deliveries still open: " + open + ".";
    }

    /** The failure of a paused bean's probe is recorded, although it does not count as an attempt. */
    private boolean hasFailed(Consumption work) {
        EndpointDispatch endpoint = core.dispatch().endpoint(work.endpointId());
        return endpoint != null
                && (endpoint.attempts(work.msgId()) > 0
                        || !endpoint.failures().kind(work.msgId()).isEmpty()
                        || endpoint.status(work.msgId()).state() == MessageState.HELD);
    }

    private Optional<String> pause() {
        return endpoints().stream()
                .filter(endpoint -> endpoint.storedSummary().replayedMessages() > 0
                        && endpoint.restorePointGate().isClosed())
                .findFirst()
                .map(endpoint -> "Waiting for the end of a backup's pause of "
                        + endpoint.config().label() + ".")
                .or(() -> gate().flatMap(RecoveryGate::describeUnfinishedCommit));
    }

    /** A parallel recovery waits at no single message. */
    private String obstacleOfAny() {
        for (EndpointDispatch endpoint : endpoints()) {
            String label = endpoint.config().label();
            if (endpoint.storedSummary().replayedMessages() > 0
                    && endpoint.metrics().activeFlows() == 0) {
                return "Waiting for a consumer of " + label
                        + (endpoint.config().settings().egressEnabled() ? "." : ", which has egressEnabled=false.");
            }
            Optional<Long> first = EndpointRedo.of(endpoint).firstMsgId();
            String cause = first.isPresent() && isSlow(endpoint) ? obstacle(endpoint, first.get()) : "";
            if (!cause.isEmpty()) {
                return "Waiting for message " + first.orElseThrow() + " of " + label + ": " + cause + ".";
            }
        }
        return "";
    }

    private static boolean isSlow(EndpointDispatch endpoint) {
        return EndpointRedo.of(endpoint).measureWaitMillis() > SLOW_MILLIS;
    }

    private String obstacle(Consumption head) {
        EndpointDispatch endpoint = core.dispatch().endpoint(head.endpointId());
        String cause = endpoint == null ? "" : obstacle(endpoint, head.msgId());
        return cause.isEmpty() ? "" : "Waiting at " + name(head) + ": " + cause + ".";
    }

    /** An exception's text can quote the message, so only its kind is given to those who monitor. */
    private String obstacle(EndpointDispatch endpoint, long msgId) {
        ConsumerTrouble trouble = endpoint.trouble();
        String kind = endpoint.failures().kind(msgId);
        if (endpoint.attempts(msgId) > 0) {
            return "its delivery has failed" + (kind.isEmpty() ? "" : " with " + kind);
        }
        if (endpoint.metrics().activeFlows() == 0) {
            return endpoint.config().settings().egressEnabled()
                    ? "there is no consumer"
                    : "the endpoint has egressEnabled=false";
        }
        if (trouble.pause().isPresent()) {
            return "bean '" + trouble.pause().get().consumer() + "' is paused";
        }
        return switch (endpoint.status(msgId).state()) {
            case IN_FLIGHT ->
                EndpointRedo.of(endpoint)
                        .firstOpen()
                        .filter(idle -> core.clock().millis() - idle.sinceMillis() > SLOW_MILLIS)
                        .map(idle -> "consumer '" + idle.clientName()
                                + "' has not acknowledged it. If it is waiting for more messages, make it acknowledge or commit in smaller batches"
                                + (endpoint.redo().isSerial() ? ", or restore again and recover in parallel" : ""))
                        .orElse("");
            case HELD -> "it is damaged";
            case IN_DOUBT -> EndpointRedo.of(endpoint).hasConsumer(msgId) ? "" : "its transaction is in doubt";
            default -> {
                if (trouble.selectsNothing()) {
                    yield "no consumer's selector matches it";
                }
                yield isSlow(endpoint)
                        ? "no consumer asks for it. Check whether one is stopped, busy, or waiting on another endpoint"
                        : "";
            }
        };
    }

    private String name(Consumption work) {
        return "message " + work.msgId() + " of " + core.dispatch().label(work.endpointId());
    }
}
