package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.order.FreeMessages;
import io.reprise.broker.engine.deliver.order.SelectorScan;
import io.reprise.broker.engine.deliver.order.SelectorScan.Action;
import io.reprise.broker.engine.deliver.order.SelectorScan.Step;
import io.reprise.broker.engine.deliver.read.StoredContent;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.ArrivedMessage;
import java.util.Collection;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Claims the next message that matches a session's selector. It examines deliverable (free) messages outside the dispatch monitor, and
 * claims only a match that is still free, so unmatched messages block no consumer. Used only by the session's receiving thread.
 */
record SelectiveClaim(EndpointDispatch dispatch, EngineSession session, SelectorScan scan) {
    private static final System.Logger LOG = SafeLogger.of(SelectiveClaim.class);

    /**
     * The number of messages that are read regardless of the timeout, so that even the shortest receive makes progress.
     */
    static final int MIN_MESSAGES = 32;

    /** Returns the claimed match or {@link FreeMessages#NONE}. After a timeout, the next call resumes the search. */
    long claim(BooleanSupplier timedOut) {
        long readCount = 0;
        while (!session.isEnded() && (readCount < MIN_MESSAGES || !timedOut.getAsBoolean())) {
            Step step = dispatch.sessionDispatcher().peek(session, scan);
            if (step == null) {
                break;
            }
            if (step.action() == Action.ROUTE) {
                // A match comes again as a step of its own, and counts as read then.
                readCount += route(step) ? 0 : 1;
            } else if (claimIfMatching(step)) {
                return step.msgId();
            } else {
                readCount++;
            }
        }
        dispatch.sessionDispatcher().forwardSignal();
        return FreeMessages.NONE;
    }

    private boolean claimIfMatching(Step step) {
        if (!matchesSelector(step)) {
            dispatch.sessionDispatcher().passOver(session, scan, step.msgId());
            return false;
        }
        boolean claimed = dispatch.sessionDispatcher().claimMatching(session, scan, step.msgId());
        if (!claimed && step.action() == Action.TEST) {
            dispatch.sessionDispatcher().forwardSignal();
        }
        return claimed;
    }

    /** Matches a message against all selectors of the endpoint, and returns whether this one is among the matches. */
    private boolean route(Step step) {
        SelectorInput input = read(step);
        SessionDispatcher.MatchInputs inputs = dispatch.sessionDispatcher().matchInputs(step.msgId());
        if (input != null && inputs.selectors().useIdIndex()) {
            dispatch.sessionDispatcher().index(step.msgId(), input.arrived().message());
        }
        Collection<SelectorScan> matching = input == null
                ? inputs.selectors().all()
                : inputs.selectors().index().matching(input.arrived(), inputs.attempts() + 1, input.deadLetter());
        dispatch.sessionDispatcher().route(session, step, inputs, matching);
        return matching.contains(scan);
    }

    private boolean matchesSelector(Step step) {
        int attempts = dispatch.attempts(step.msgId());
        if (step.action() == Action.TAKE && attempts == 0) {
            return true; // only JMSXDeliveryCount can have changed since it was routed
        }
        SelectorInput input = read(step);
        if (input != null && scan.usesIndex()) {
            dispatch.sessionDispatcher().index(step.msgId(), input.arrived().message());
        }
        return input == null || scan.selector().matches(input.arrived(), attempts + 1, input.deadLetter());
    }

    /** Tests a message out of turn, without moving the scan. */
    boolean matches(long msgId) {
        SelectorInput input = read(new Step(Action.TEST, Message.DEFAULT_PRIORITY, msgId));
        return input != null
                && scan.selector().matches(input.arrived(), dispatch.attempts(msgId) + 1, input.deadLetter());
    }

    /** The data that a selector is evaluated on. */
    private record SelectorInput(
            ArrivedMessage arrived, @Nullable DeadLetter deadLetter) {}

    /**
     * Returns null if the message is gone or corrupt. It then counts as a match, so that the session that claims it
     * finds and withholds it [LOG.md L11].
     */
    private @Nullable SelectorInput read(Step step) {
        long msgId = step.msgId();
        try {
            StoredContent stored = dispatch.sessionDispatcher().read(msgId);
            return stored == null
                    ? null
                    : new SelectorInput(stored.forSelector(), dispatch.redo().deadLetter(stored.slot()));
        } catch (StoreUnavailableException e) {
            if (step.action() == Action.ROUTE) {
                dispatch.sessionDispatcher().forwardSignal();
            } else {
                dispatch.sessionDispatcher().rescan(scan, msgId);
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
