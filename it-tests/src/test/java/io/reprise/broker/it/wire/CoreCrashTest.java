package io.reprise.broker.it.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.EmbeddedBroker;
import io.reprise.broker.it.process.JavaProcess;
import io.reprise.broker.it.suite.TestSchema;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.publish.BranchId;
import jakarta.jms.JMSConsumer;
import jakarta.jms.Queue;
import jakarta.jms.XAJMSContext;
import java.io.IOException;
import java.sql.DriverManager;
import java.util.List;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kills a broker process between the prepare and the commit of a core client's branch. */
@Tag("system")
class CoreCrashTest {
    private final TestSchema schema = TestSchema.create();

    /** The longest Xid and user name, which the checkpoint must hold. */
    private final Xid xid = new BranchId(7, new byte[Xid.MAXGTRIDSIZE], new byte[Xid.MAXBQUALSIZE]);

    private final String user = "€".repeat(ClientIdentity.LONGEST_USERNAME);

    @Test
    void aPreparedBranchCommitsOnceAfterAKillAndACheckpoint() throws Exception {
        try (JavaProcess broker = JavaProcess.start(
                        List.of(), BrokerProcess.class, List.of(schema.jdbcUrl(), schema.user(), schema.password()));
                ActiveMQConnectionFactory factory = factory(broker.awaitLine("listening "));
                XAJMSContext context = factory.createXAContext(user, "secret")) {
            Queue orders = context.createQueue("orders");
            context.createProducer().send(orders, "request");
            context.getXAResource().start(xid, XAResource.TMNOFLAGS);
            context.createProducer()
                    .send(orders, "reply to " + context.createConsumer(orders).receiveBody(String.class));
            context.getXAResource().end(xid, XAResource.TMSUCCESS);
            context.getXAResource().prepare(xid);
            broker.close();
        }
        try (EmbeddedBroker broker = EmbeddedBroker.start(schema.jdbcUrl(), schema.user(), schema.password());
                var database = DriverManager.getConnection(schema.jdbcUrl(), schema.user(), schema.password());
                var checkpoint = database.prepareStatement("SELECT 1 FROM prepared_branch")) {
            broker.createStandardQueue("other");
            await().until(() -> checkpoint.executeQuery().next());
        }

        try (EmbeddedBroker broker = EmbeddedBroker.start(schema.jdbcUrl(), schema.user(), schema.password());
                ActiveMQConnectionFactory factory =
                        factory(broker.listen("core").getAuthority());
                XAJMSContext context = factory.createXAContext(user, "secret")) {
            XAResource resource = context.getXAResource();
            assertThat(resource.recover(XAResource.TMSTARTRSCAN))
                    .extracting(BranchId::of)
                    .containsExactly(BranchId.of(xid));
            resource.commit(xid, false);

            JMSConsumer consumer = context.createConsumer(context.createQueue("orders"));
            assertThat(consumer.receiveBody(String.class, 60_000)).isEqualTo("reply to request");
            assertThat(consumer.receiveNoWait()).isNull();
        }
    }

    private static ActiveMQConnectionFactory factory(String authority) {
        return new ActiveMQConnectionFactory("tcp://" + authority + "?useEpoll=false");
    }

    /** Serves the core protocol until it is killed. */
    public static final class BrokerProcess {
        private BrokerProcess() {}

        public static void main(String[] arguments) throws IOException {
            try (EmbeddedBroker broker = EmbeddedBroker.start(arguments[0], arguments[1], arguments[2])) {
                broker.createStandardQueue("orders");
                System.out.println("listening " + broker.listen("core").getAuthority());
                System.in.readAllBytes();
            }
        }
    }
}
