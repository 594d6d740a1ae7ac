package io.reprise.broker.ra.jms.options;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ReplayLogAdministration;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.ReplayBacklog;
import io.reprise.broker.model.replay.ReplayLocation;
import io.reprise.broker.model.replay.ReplayLogStatus;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.GapRefusal;
import io.reprise.broker.model.spi.ReplayStartCheck;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.vpn.Caller;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The replay that a consumer requests when it binds; see docs/replay.md. The {@code id} (1–200 characters) makes it run
 * only once, however often the consumer binds. {@code text} is {@code from} as the client wrote it. Immutable.
 */
public record ReplayOptions(String text, ReplayLocation from, String id, boolean acceptGap, ReplayBacklog backlog) {
    /** The option names that applications use for the start location and the id. */
    public static final String FROM = "replayFrom";

    public static final String ID = "replayId";
    public static final String ACCEPT_GAP = "replayAcceptGap";
    public static final String KEEP_BACKLOG = "replayKeepBacklog";
    public static final List<String> NAMES = List.of(FROM, ID, ACCEPT_GAP, KEEP_BACKLOG);
    public static final String ID_ALLOWED = "1–200 characters";
    private static final int MAX_ID_CHARACTERS = 200;

    /** The clock of the VPN's owner decides what lies in the future, and may be ahead of this node's. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(5);

    /** Parses the options. Throws INVALID_PARAMETER, naming the malformed one. */
    public static ReplayOptions of(String from, String id, @Nullable String acceptGap, @Nullable String keepBacklog) {
        if (!isValidId(id)) {
            throw BrokerException.refused(ErrorCode.INVALID_PARAMETER, ID, "'" + id + "'", ID_ALLOWED);
        }
        return new ReplayOptions(
                from,
                ReplayLocation.parse(FROM, from),
                id,
                flag(ACCEPT_GAP, acceptGap).orElse(false),
                backlog(flag(KEEP_BACKLOG, keepBacklog)));
    }

    public static ReplayBacklog backlog(Optional<Boolean> keepBacklog) {
        return keepBacklog.map(ReplayBacklog::of).orElse(ReplayBacklog.IN_ORDER);
    }

    private static Optional<Boolean> flag(String name, @Nullable String value) {
        if (value != null && !value.matches("(?i)true|false")) {
            throw BrokerException.refused(ErrorCode.INVALID_PARAMETER, name, "'" + value + "'", "true or false");
        }
        return Optional.ofNullable(value).map(Boolean::parseBoolean);
    }

    public static boolean isValidId(String id) {
        return !id.isBlank() && id.codePointCount(0, id.length()) <= MAX_ID_CHARACTERS;
    }

    /**
     * Starts the replay on the flow. A relative time counts back from now.
     *
     * @return the replayed range; empty if a request with this id was accepted before
     * @throws BrokerException if the replay is rejected; the message includes these options, and nothing has changed
     */
    public Optional<ReplayRange> startReplay(ConsumerFlow flow, InstantSource clock) {
        try {
            return flow.startReplay(
                    id, ReplayRequest.from(from.start(clock, acceptGap)).with(backlog));
        } catch (BrokerException e) {
            throw withOptions(e);
        }
    }

    /**
     * Throws if the log cannot serve this replay. Call it before an endpoint is created for the replay, which would otherwise stay and fill.
     * Deleting the endpoint afterwards could lose a message that was sent to it meanwhile. Blocks.
     */
    public void requireAvailable(BrokerSpi broker, String vpnName, String endpointName, InstantSource clock) {
        String description = "replay of '" + endpointName + "'";
        try {
            ReplayLogAdministration logs = broker.replay().logs(Caller.management(vpnName));
            ReplayStartCheck check = ReplayStartCheck.of(description, logs.replayLogView());
            ReplayStart start = from.start(clock, acceptGap);
            logs.replayLog().beforeStart(start);
            if (start instanceof ReplayStart.FromTime at) {
                check.requireTime(at.time(), clock.instant().plus(CLOCK_TOLERANCE), start.acceptGap());
            } else if (start instanceof ReplayStart.AfterMessage after) {
                check.requireMessage(after.id(), mayHaveLogged(logs.replayLog().status(), after.id()));
            }
        } catch (BrokerException e) {
            throw withOptions(e);
        }
    }

    /** Compares with the log's range, because its listings omit erased messages, after which a replay may start. */
    private static boolean mayHaveLogged(ReplayLogStatus log, ReplicationGroupMsgId id) {
        return log.trimmedBeforeMillis() == 0
                ? id.msgId() >= log.oldestMsgId() && id.msgId() <= log.newestMsgId()
                : log.messages() == 0 || id.msgId() <= log.newestMsgId();
    }

    private BrokerException withOptions(BrokerException refusal) {
        String cause = String.valueOf(GapRefusal.naming(ACCEPT_GAP, refusal).getMessage());
        return new BrokerException(refusal.code(), this + ": " + cause, refusal);
    }

    @Override
    public String toString() {
        return FROM + "=" + text + ", " + ID + "=" + id;
    }
}
