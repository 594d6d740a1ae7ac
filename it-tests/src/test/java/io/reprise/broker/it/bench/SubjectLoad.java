package io.reprise.broker.it.bench;

import io.reprise.broker.it.suite.SubjectClient;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;

/**
 * Publishes to all subjects in turn, at a steady rate. Each subject belongs to one thread, which numbers its messages
 * ({@link SubjectStream#content}). Runs must not overlap.
 */
final class SubjectLoad {
    private static final int PUBLISHERS = 4;

    private final SubjectClient client;
    private final AtomicLongArray published;

    SubjectLoad(SubjectClient client, int subjects) {
        this.client = client;
        this.published = new AtomicLongArray(subjects);
    }

    /** The quality of service of published messages. */
    enum PublishQos {
        GUARANTEED,
        STANDARD
    }

    /** Publishes at the given total rate for the given duration, and returns when the last publish has completed. */
    void run(PublishQos qos, double perSecond, Duration duration) throws Exception {
        int threads = Math.min(PUBLISHERS, published.length());
        long intervalNanos = (long) (threads * 1e9 / perSecond);
        AtomicInteger next = new AtomicInteger();
        new Load(threads, Window.after(Duration.ZERO, duration))
                .run(Thread::new, () -> new Publisher(next.getAndIncrement(), threads, qos, intervalNanos));
    }

    /** Returns the number of messages published to a subject so far. */
    long published(int subject) {
        return published.get(subject);
    }

    private final class Publisher implements Load.Step {
        private final int first;
        private final int stride;
        private final PublishQos qos;
        private final long intervalNanos;
        private int subject;
        private long dueNanos;

        Publisher(int first, int stride, PublishQos qos, long intervalNanos) {
            this.first = first;
            this.stride = stride;
            this.qos = qos;
            this.intervalNanos = intervalNanos;
            this.subject = resumeSubject();
            this.dueNanos = System.nanoTime() + intervalNanos * first / stride;
        }

        /** Resumes after the previous run's last subject, so that short runs also reach every subject. */
        private int resumeSubject() {
            for (int candidate = first; candidate < published.length(); candidate += stride) {
                if (published.get(candidate) < published.get(first)) {
                    return candidate;
                }
            }
            return first;
        }

        @Override
        public int run() {
            long waitNanos = dueNanos - System.nanoTime();
            while (waitNanos > 0) {
                LockSupport.parkNanos(waitNanos);
                waitNanos = dueNanos - System.nanoTime();
            }
            publish(SubjectStreams.subject(subject), published.incrementAndGet(subject));
            dueNanos += intervalNanos;
            subject += stride;
            if (subject >= published.length()) {
                subject = first;
            }
            return 1;
        }

        private void publish(String topic, long number) {
            String content = SubjectStream.content(number, System.nanoTime());
            switch (qos) {
                case GUARANTEED -> client.publish(topic, content);
                case STANDARD -> client.publishStandard(topic, content);
            }
        }
    }
}
