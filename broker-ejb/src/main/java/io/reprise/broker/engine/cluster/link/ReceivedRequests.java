package io.reprise.broker.engine.cluster.link;

import io.reprise.broker.engine.cluster.LinkHandler;
import io.reprise.broker.engine.cluster.NotExecutedException;
import io.reprise.broker.engine.cluster.Reply;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.engine.cluster.codec.ValueCodec;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.WireReader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Runs the requests that arrive at one end of a link, and counts those that can still change the VPN. Thread-safe. */
final class ReceivedRequests {
    static final ValueCodec<BrokerException> FAILURES = ValueCodec.of(BrokerException.class);

    private static final System.Logger LOG = SafeLogger.of(ReceivedRequests.class);

    private final Outbox outbox;
    private final Executor workers;
    private final BooleanSupplier departing;
    private final Supplier<FormatLevel> level;
    private final CompletableFuture<Boolean> finished = new CompletableFuture<>();
    private int running;
    private boolean closed;

    /** @param departing whether this node is giving the VPN up */
    ReceivedRequests(Outbox outbox, Executor workers, BooleanSupplier departing, Supplier<FormatLevel> level) {
        this.level = level;
        this.outbox = outbox;
        this.workers = workers;
        this.departing = departing;
    }

    void run(Frame request, LinkHandler handler) {
        boolean accepted = begin();
        OpenReply reply = new OpenReply(request);
        try {
            if (accepted || request.service() == ServiceId.DELIVERY) {
                handler.requested(new WireReader(request.body()), reply);
            } else {
                reply.fail(new NotExecutedException("The owner is handing the VPN over"));
            }
        } catch (RuntimeException e) {
            reply.fail(e);
        } finally {
            // A send counts as running until it is answered. Other requests stop counting here: they may stay open for
            // ever.
            if (request.service() != ServiceId.SEND) {
                end();
            }
        }
    }

    /** Refuses further requests. The result completes when the running ones have been answered. */
    CompletableFuture<Boolean> close() {
        synchronized (this) {
            closed = true;
            running++;
        }
        end();
        return finished;
    }

    private synchronized boolean begin() {
        running++;
        return !closed;
    }

    private void end() {
        synchronized (this) {
            if (--running > 0 || !closed) {
                return;
            }
        }
        finished.complete(true);
    }

    private final class OpenReply implements Reply {
        private final ServiceId service;
        private final long request;
        private final AtomicBoolean answered = new AtomicBoolean();

        OpenReply(Frame frame) {
            this.service = frame.service();
            this.request = frame.request();
        }

        @Override
        public void answer(byte[] frame) {
            send(Frame.Kind.ANSWER, frame);
        }

        @Override
        public void fail(RuntimeException cause) {
            if (cause instanceof BrokerException refusal) {
                boolean repeatable = refusal instanceof NotExecutedException
                        || (NotExecutedException.isDeparture(refusal.code()) && departing.getAsBoolean());
                send(
                        repeatable ? Frame.Kind.NOT_EXECUTED : Frame.Kind.FAILURE,
                        FAILURES.at(level.get()).encode(refusal));
            } else {
                LOG.log(System.Logger.Level.ERROR, "A request from another node failed", cause);
                failInternally();
            }
        }

        private void failInternally() {
            fail(new BrokerException(ErrorCode.INTERNAL_ERROR, "The request failed on another node; see its log"));
        }

        @Override
        public void answerFromWorker(Supplier<byte[]> work) {
            begin();
            workers.execute(() -> {
                try {
                    answer(work.get());
                } catch (RuntimeException e) {
                    fail(e);
                } finally {
                    if (!answered.get()) {
                        failInternally();
                    }
                    end();
                }
            });
        }

        private void send(Frame.Kind kind, byte[] body) {
            if (answered.compareAndSet(false, true)) {
                outbox.add(new Frame(kind, service, request, body));
                outbox.flush();
                if (service == ServiceId.SEND) {
                    end();
                }
            }
        }
    }
}
