package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.SelectorScan.Action;
import io.reprise.broker.engine.deliver.SelectorScan.Step;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;
import java.util.Collection;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Claims the next message that matches a session's selector. It examines free messages outside the dispatch monitor,
 * and claims only a match that is still free, so unmatched messages block no consumer. Used only by the session's
 * receiving thread.
 */
final class SelectiveClaim {
    private static final System.Logger LOG = SafeLogger.of(SelectiveClaim.class);

    /**
     * The number of messages that are read regardless of the timeout, so that even the shortest receive makes progress.
     */
    static final int MIN_MESSAGES = 32;

    private final EndpointDispatch dispatch;
    private final EngineSession session;
    private final SelectorScan scan;

    SelectiveClaim(EndpointDispatch dispatch, EngineSession session, SelectorScan scan) {
        this.dispatch = dispatch;
        this.session = session;
        this.scan = scan;
    }

    /**
     * Claims the next match, or returns {@link FreeMessages#NONE}. The search ends early once {@code timedOut} is true,
     * and the next one continues from there.
     */
    long claim(BooleanSupplier timedOut) {
        for (long read = 0; !session.isOver() && (read < MIN_MESSAGES || !timedOut.getAsBoolean()); read++) {
            Step step = dispatch.handOver().peek(session, scan);
            if (step == null) {
                break;
            }
            boolean wanted = step.action() == Action.ROUTE ? route(step) : isWanted(step);
            if (wanted && step.action() == Action.ROUTE) {
                read--; // taking it is part of this read
            } else if (wanted && dispatch.handOver().claimWanted(session, scan, step.msgId())) {
                return step.msgId();
            } else if (step.action() == Action.TEST) {
                dispatch.handOver().passOn();
            }
        }
        dispatch.handOver().passOn();
        return FreeMessages.NONE;
    }

    /** Matches a message against all selectors of the endpoint, and returns whether this one is among the matches. */
    private boolean route(Step step) {
        Read read = read(step);
        HandOver.Routing routing = dispatch.handOver().routing(step.msgId());
        if (read != null && routing.selectors().useIdIndex()) {
            dispatch.handOver().index(step.msgId(), read.message());
        }
        Collection<SelectorScan> matching = read == null
                ? routing.selectors().all()
                : routing.selectors().index().matching(read.message(), routing.attempts() + 1, read.death());
        dispatch.handOver().route(session, step, routing, matching);
        return matching.contains(scan);
    }

    private boolean isWanted(Step step) {
        int attempts = dispatch.attempts(step.msgId());
        if (step.action() == Action.TAKE && attempts == 0) {
            return true; // only JMSXDeliveryCount can have changed since it was routed
        }
        Read read = read(step);
        if (read != null && scan.usesIndex()) {
            dispatch.handOver().index(step.msgId(), read.message());
        }
        return read == null || scan.selector().matches(read.message(), attempts + 1, read.death());
    }

    /** The data that a selector is evaluated on. */
    private record Read(Message message, @Nullable DeadLetter death) {}

    /**
     * Returns null if the message is gone or corrupt. It then counts as a match, so that the session that claims it
     * holds it [LOG.md L11].
     */
    private @Nullable Read read(Step step) {
        long msgId = step.msgId();
        try {
            StoredContent stored = dispatch.handOver().read(msgId);
            return stored == null
                    ? null
                    : new Read(
                            MessageCodec.decode(stored.content()), stored.slot().deadLetter());
        } catch (StoreUnavailableException e) {
            if (step.action() == Action.ROUTE) {
                dispatch.handOver().passOn();
            } else {
                dispatch.handOver().lookAgain(scan, msgId);
            }
            throw new BrokerException(
                    ErrorCode.DATABASE_UNAVAILABLE,
                    "message " + msgId + " on " + dispatch.config().label() + " could not be read for selector \""
                            + scan.selector() + "\": " + e.getMessage(),
                    e);
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "message " + msgId + " is damaged", e);
            return null;
        }
    }
}
