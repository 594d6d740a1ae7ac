package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.consumer.Receiver;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.ra.jms.ClientMessageContext;
import io.reprise.broker.ra.jms.DeserializationAllowList;
import io.reprise.broker.ra.jms.message.InboundMessages;
import jakarta.resource.spi.UnavailableException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/** One session's deliveries: made a message, handed to the bean, settled. One thread at a time. */
final class Presenter {
    private static final Logger LOG = SafeLogger.of(Presenter.class);

    private final Receiver receiver;
    private final BeanEndpoint endpoint;
    private final Settlement settlement;
    private final DeserializationAllowList allowList;
    private final Outcomes outcomes;

    /** Is told how each delivery ended, on its thread. */
    interface Outcomes {
        void ended(Delivery delivery, Ending ending);
    }

    Presenter(
            Receiver receiver,
            BeanEndpoint endpoint,
            Settlement settlement,
            DeserializationAllowList allowList,
            Outcomes outcomes) {
        this.receiver = receiver;
        this.endpoint = endpoint;
        this.settlement = settlement;
        this.allowList = allowList;
        this.outcomes = outcomes;
    }

    /** To be called before a message is taken. */
    void open() throws UnavailableException {
        endpoint.open();
    }

    Ending present(Delivery delivery) {
        settlement.begin(delivery);
        Attempt attempt;
        try {
            attempt = endpoint.deliver(
                    InboundMessages.of(delivery, new ClientMessageContext(allowList)),
                    () -> receiver.present(delivery.token()),
                    settlement::voteRollback);
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "message " + delivery.msgId() + " could not be handed to the bean", e);
            attempt = Attempt.threw(e);
        }
        if (attempt.failure() != null && !attempt.wasRefused()) {
            delivery.recordFailure(BeanFailures.describe(attempt.failure()));
        }
        Ending ending = settlement.end(delivery, attempt);
        outcomes.ended(delivery, ending);
        return ending;
    }

    /** The session pauses: what is gathered is settled. */
    void idle() {
        settlement.idle();
    }

    void close() {
        settlement.close();
        endpoint.close();
    }
}
