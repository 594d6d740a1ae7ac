package io.reprise.broker.it.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.adapter.probe.AutoBean;
import io.reprise.broker.it.adapter.probe.ColoursServlet;
import io.reprise.broker.it.adapter.probe.DescribedBean;
import io.reprise.broker.it.adapter.probe.DupsOkBean;
import io.reprise.broker.it.adapter.probe.OrderedBean;
import io.reprise.broker.it.adapter.probe.Parcel;
import io.reprise.broker.it.adapter.probe.SelectiveBean;
import io.reprise.broker.it.adapter.probe.SubscribedBean;
import io.reprise.broker.it.adapter.probe.TimeoutBean;
import io.reprise.broker.it.adapter.probe.TransactedBean;
import io.reprise.broker.it.adapter.probe.TypesBean;
import io.reprise.broker.it.adapter.probe.TypesServlet;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SharedBroker;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests message-driven beans on a real server, in a separate deployment that has no broker classes on its class path.
 */
@ArquillianTest
@RunAsClient
@ServerSetup(SharedBroker.class)
class MessageDrivenBeanIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final RepriseClient client = SharedBroker.client();
    private static final ProbeApplication application = ProbeApplication.shared("beans");

    @Deployment(testable = false)
    static WebArchive archive() {
        return application
                .archive(
                        AutoBean.class,
                        ColoursServlet.class,
                        DescribedBean.class,
                        DupsOkBean.class,
                        OrderedBean.class,
                        SelectiveBean.class,
                        SubscribedBean.class,
                        TimeoutBean.class,
                        TransactedBean.class,
                        Parcel.class,
                        TypesBean.class,
                        TypesServlet.class)
                .addAsWebInfResource(new StringAsset(EJB_JAR), "ejb-jar.xml")
                .addAsWebInfResource(new StringAsset(JBOSS_EJB3), "jboss-ejb3.xml");
    }

    @BeforeAll
    static void awaitBeans() {
        for (String queue : List.of("auto", "described", "dupsok", "ordered", "selective", "timeout", "transacted")) {
            client.awaitConsumers("it." + queue, 1, TIMEOUT);
        }
    }

    private static final String EJB_JAR = """
            <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
                <enterprise-beans>
                    <message-driven>
                        <ejb-name>Described</ejb-name>
                        <ejb-class>io.reprise.broker.it.adapter.probe.DescribedBean</ejb-class>
                        <messaging-type>jakarta.jms.MessageListener</messaging-type>
                        <transaction-type>Container</transaction-type>
                        <message-destination-type>jakarta.jms.Queue</message-destination-type>
                        <activation-config>
                            <activation-config-property>
                                <activation-config-property-name>destination</activation-config-property-name>
                                <activation-config-property-value>it.described</activation-config-property-value>
                            </activation-config-property>
                            <activation-config-property>
                                <activation-config-property-name>autoCreate</activation-config-property-name>
                                <activation-config-property-value>true</activation-config-property-value>
                            </activation-config-property>
                        </activation-config>
                    </message-driven>
                </enterprise-beans>
            </ejb-jar>
            """;

    private static final String JBOSS_EJB3 = """
            <jboss:ejb-jar xmlns:jboss="urn:jboss:jakartaee:1.0" xmlns="https://jakarta.ee/xml/ns/jakartaee"
                    xmlns:r="urn:resource-adapter-binding:2.0" version="4.0" impl-version="2.0">
                <assembly-descriptor>
                    <r:resource-adapter-binding>
                        <ejb-name>Described</ejb-name>
                        <r:resource-adapter-name>broker-ear.ear#broker-rar.rar</r:resource-adapter-name>
                    </r:resource-adapter-binding>
                </assembly-descriptor>
            </jboss:ejb-jar>
            """;

    @BeforeEach
    void clearRecords() {
        application.clearRecords();
    }

    @Test
    void deliversThroughTheServersDefaultAdapter() {
        client.sendToQueue("it.transacted", "a");

        assertThat(application.awaitRecorded("transacted", 1)).containsExactly("transacted a #1");
        client.awaitDrained("it.transacted", TIMEOUT);
    }

    @Test
    void deliversThroughTheAdapterNamedInJbossEjb3Xml() {
        client.sendToQueue("it.described", "a");

        assertThat(application.awaitRecorded("described", 1)).containsExactly("described a #1");
    }

    @Test
    void redeliversWithAHigherCountAfterAnException() {
        client.sendToQueue("it.transacted", "a throw=2");

        assertThat(application.awaitRecorded("transacted", 3))
                .containsExactly("transacted a #1", "transacted a #2 again", "transacted a #3 again");
        client.awaitDrained("it.transacted", TIMEOUT);
    }

    @Test
    void redeliversAfterSetRollbackOnly() {
        client.sendToQueue("it.transacted", "a rollback=1");

        assertThat(application.awaitRecorded("transacted", 2))
                .containsExactly("transacted a #1", "transacted a #2 again");
        client.awaitDrained("it.transacted", TIMEOUT);
    }

    @Test
    void keepsOrderOnAnExclusiveQueueWithOneSessionThoughAMessageFails() {
        IntStream.rangeClosed(1, 20)
                .forEach(i -> client.sendToQueue("it.ordered", "m" + i + (i == 5 ? " throw=2" : "")));

        List<String> expected = IntStream.rangeClosed(1, 20)
                .boxed()
                .flatMap(i -> i == 5
                        ? List.of("ordered m5 #1", "ordered m5 #2 again", "ordered m5 #3 again").stream()
                        : List.of("ordered m" + i + " #1").stream())
                .toList();
        assertThat(application.awaitRecorded("ordered", 22)).containsExactlyElementsOf(expected);
    }

    @Test
    void slowDeliveryDoesNotBlockOtherMessages() {
        client.sendToQueue("it.transacted", "slow gate=slow");
        application.awaitRecorded("transacted", 1);

        IntStream.rangeClosed(1, 50).forEach(i -> client.sendToQueue("it.transacted", "m" + i));

        assertThat(application.awaitRecorded("transacted", 51)).hasSize(51);
        application.openGate("slow");
        client.awaitDrained("it.transacted", TIMEOUT);
    }

    @Test
    void redeliversAfterATransactionTimeoutOnlyOnceTheBeanReturns() {
        client.sendToQueue("it.timeout", "a late=1 gate=late");
        assertThat(application.awaitRecorded("timeout", 2)).containsExactly("timeout a #1", "timeout a rolled back");

        client.sendToQueue("it.timeout", "b");
        assertThat(application.awaitRecorded("timeout", 3))
                .as("the first attempt at a still runs")
                .last()
                .isEqualTo("timeout b #1");
        application.openGate("late");

        assertThat(application.awaitRecorded("timeout", 5).subList(3, 5))
                .containsExactly("timeout a came back", "timeout a #2 again");
    }

    @Test
    void acknowledgesAfterReturnWithoutATransaction() {
        client.sendToQueue("it.auto", "a throw=1");
        client.sendToQueue("it.dupsok", "b throw=1");

        assertThat(application.awaitRecorded("auto", 2)).containsExactly("auto a #1", "auto a #2 again");
        assertThat(application.awaitRecorded("dupsok", 2)).containsExactly("dupsok b #1", "dupsok b #2 again");
        client.awaitDrained("it.auto", TIMEOUT);
        client.awaitDrained("it.dupsok", TIMEOUT);
    }

    @Test
    void selectorDeliversMatchingMessagesAndLeavesTheRest() {
        application.get("colours");

        assertThat(application.awaitRecorded("selective", 3))
                .containsExactlyInAnyOrder("selective r1 #1", "selective r2 #1", "selective r2 #2 again");
        assertThat(application.awaitRecorded("browsed", 2)).containsExactly("browsed b1", "browsed urgent");
        assertThat(client.purge("it.selective")).isEqualTo(2);
        client.awaitDrained("it.selective", TIMEOUT);
    }

    @Test
    void deliversADurableSubscriptionsMessages() {
        client.publish("it/prices/gold", "a");

        assertThat(application.awaitRecorded("subscribed", 1)).containsExactly("subscribed a #1");
        application.awaitRecorded("from it/prices/gold");
    }

    /** An {@code ObjectMessage} must be deserialized with the application's class loader. */
    @Test
    void readsEveryMessageTypeWithItsHeadersAndProperties() {
        application.get("types");

        String suffix = " c 7 red true";
        assertThat(application.awaitRecorded("types", 6))
                .containsExactly(
                        "types text:t" + suffix,
                        "types bytes:3" + suffix,
                        "types map:4" + suffix,
                        "types stream:5" + suffix,
                        "types object:6" + suffix,
                        "types none" + suffix);
    }
}
