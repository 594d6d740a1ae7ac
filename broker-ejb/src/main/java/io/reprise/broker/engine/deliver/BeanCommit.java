package io.reprise.broker.engine.deliver;

import io.reprise.broker.model.spi.consumer.ConsumerSession;
import java.util.OptionalLong;

/**
 * Tracks a bean's two-phase commit to its end. The transaction manager may commit the bean's database after the broker, so the transaction
 * is known to have ended only when the session asks for its next message. Other consumers need never ask again, and are not tracked.
 * Thread-safe.
 */
public final class BeanCommit {
    private volatile boolean isBean;
    private volatile boolean isLinked;
    private volatile long msgId;

    BeanCommit() {}

    /** Reports a request from a consumer on another node. Its link takes messages ahead, so that a take says nothing about it. */
    public static void requestedOverLink(ConsumerSession session, boolean readsAhead) {
        if (session instanceof EngineSession own) {
            BeanCommit commit = own.beanCommit();
            commit.isLinked = true;
            commit.ended();
            own.dispatch().redo().wakeNext();
            if (readsAhead) {
                commit.markBean();
            }
        }
    }

    /** Only beans ask to read ahead. */
    void markBean() {
        isBean = true;
    }

    public boolean isBean() {
        return isBean;
    }

    /** Whether the session is certain to ask this node for its next message as soon as its transaction has ended. */
    public boolean isLocalBean() {
        return isBean && !isLinked;
    }

    void prepared(long preparedMsgId) {
        if (isBean) {
            msgId = preparedMsgId;
        }
    }

    void taking() {
        if (!isLinked) {
            ended();
        }
    }

    private void ended() {
        msgId = 0;
    }

    public OptionalLong unfinishedMsgId() {
        long current = msgId;
        return current == 0 ? OptionalLong.empty() : OptionalLong.of(current);
    }
}
