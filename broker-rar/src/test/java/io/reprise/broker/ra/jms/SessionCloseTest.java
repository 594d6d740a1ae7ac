package io.reprise.broker.ra.jms;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.util.concurrent.ThreadPoolExecutor;
import org.apache.qpid.jms.JmsSession;
import org.junit.jupiter.api.Test;

class SessionCloseTest extends ClientFixture {
    @Test
    void startsNoThreadAfterSynchronousSends() throws JMSException {
        JmsSession session = (JmsSession) session(Session.AUTO_ACKNOWLEDGE);
        session.createProducer(orders).send(session.createTextMessage("a"));

        session.close();

        ThreadPoolExecutor completions = (ThreadPoolExecutor) LibraryThreads.completionsOf(session);
        assertThat(completions.getLargestPoolSize()).isZero();
        assertThat(queuedMessages()).isEqualTo("a:0");
    }
}
