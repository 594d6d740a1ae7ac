package io.reprise.broker.engine.deliver;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.spi.consumer.PollLoop;
import org.jspecify.annotations.Nullable;

/**
 * Tells a session's {@link PollLoop} and the VPN's {@link SendBacks} what its client has received [LOG.md L5]. Used by the session's receiving thread,
 * unless a method says otherwise.
 */
final class SessionReceives {
    private final EngineSession session;
    private volatile @Nullable PollLoop loop;
    private volatile @Nullable RemoteSendBacks remoteClient;

    SessionReceives(EngineSession session) {
        this.session = session;
    }

    /** Returns the session's loop, which may continue that of the endpoint's previous session. */
    PollLoop loop() {
        PollLoop own = loop;
        if (own == null) {
            own = session.dispatch().takePollLoop();
            loop = own;
        }
        return own;
    }

    /** Records the result of a take for which a client waits, and returns it. */
    <D extends Delivery> @Nullable D took(long startNanos, @Nullable D taken) {
        if (session.isRemote()) {
            remoteClient().receiving();
            if (taken != null) {
                remoteClient().delivered(session.dispatch().config().id());
            }
        } else if (session.isOnClientThread()) {
            sendBacks().received(endpoint(), taken);
        }
        return loop().took(startNanos, taken);
    }

    /** Records a message that no poll has asked for. A consumer on another node gets it in a receive that waits. */
    void pushed() {
        if (session.isRemote()) {
            loop().pushed();
            remoteClient().delivered(session.dispatch().config().id());
        } else if (session.beanCommit().isLinkedClient()) {
            loop().pushed();
            loop().acknowledged();
        } else if (loop != null) {
            loop().pushed();
        }
    }

    /** A remote client's acknowledgement shows that its program has received the message. Any thread may call it. */
    void acknowledging() {
        PollLoop own = loop;
        if (own != null && session.isRemote()) {
            own.acknowledged();
            remoteClient().receiving();
        }
    }

    /** Called by the thread that closes the session. */
    void passOn() {
        PollLoop own = loop;
        if (own != null && session.isRemote()) {
            own.forgetFirstReceive();
        }
        session.dispatch().passOn(own);
    }

    private String endpoint() {
        return session.dispatch().config().name();
    }

    private RemoteSendBacks remoteClient() {
        RemoteSendBacks own = remoteClient;
        if (own == null) {
            own = sendBacks().of(session.flow().client());
            remoteClient = own;
        }
        return own;
    }

    private SendBacks sendBacks() {
        return session.context().sends().sendBacks();
    }
}
