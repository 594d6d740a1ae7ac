package io.reprise.broker.ra.jms.session;

import jakarta.jms.CompletionListener;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import org.jspecify.annotations.Nullable;

/** The asynchronous sends of one session whose completion listeners have not returned yet [JMS 3.1 §7.3.4]. Thread-safe. */
public final class AsyncSends {
    private int pending;
    private volatile @Nullable Thread callbackThread;

    public interface Send {
        void run(@Nullable CompletionListener listener) throws JMSException;
    }

    /** Sends, and passes the listener the application's own message even if the library sent a converted copy. */
    public void send(Message original, @Nullable CompletionListener listener, Send send) throws JMSException {
        if (listener == null) {
            send.run(null);
            return;
        }
        count(1);
        try {
            send.run(new CompletionListener() {
                @Override
                public void onCompletion(Message sent) {
                    complete(() -> listener.onCompletion(original));
                }

                @Override
                public void onException(Message sent, Exception failure) {
                    complete(() -> listener.onException(original, failure));
                }
            });
        } catch (JMSException | RuntimeException e) {
            count(-1);
            throw e;
        }
    }

    /** Waits for all listeners, unless the caller is one of them or is interrupted. */
    public synchronized void awaitAll() {
        try {
            while (pending > 0 && !Thread.currentThread().equals(callbackThread)) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void complete(Runnable callback) {
        callbackThread = Thread.currentThread();
        try {
            callback.run();
        } finally {
            count(-1);
        }
    }

    private synchronized void count(int change) {
        pending += change;
        notifyAll();
    }
}
