package io.reprise.broker.it.bench;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** Builds the benchmark application. All brokers get the same classes, and only the descriptors differ. */
final class BenchArchive {
    /** A pool of WildFly's default size. The server's own pool is enlarged for the beans with many sessions. */
    static final String DEFAULT_SIZE_POOL = "bench-default-size";

    private final Peer peer;
    private final List<BenchBean> deployedBeans;

    private BenchArchive(Peer peer, List<BenchBean> deployedBeans) {
        this.peer = peer;
        this.deployedBeans = deployedBeans;
    }

    static WebArchive of(Peer peer, BenchBean... beans) {
        return new BenchArchive(peer, List.of(beans)).create();
    }

    static WebArchive journalTimeout() {
        return ShrinkWrap.create(WebArchive.class, JournalTimeoutServlet.APPLICATION + ".war")
                .addClass(JournalTimeoutServlet.class)
                .setManifest(new StringAsset("Dependencies: " + JournalTimeoutServlet.MODULES + "\n"));
    }

    private WebArchive create() {
        return ShrinkWrap.create(WebArchive.class, peer.application())
                .addClasses(
                        Bodies.class,
                        Content.class,
                        CountingBean.class,
                        InsertingBean.class,
                        LimitedSender.class,
                        Load.class,
                        Load.Step.class,
                        Load.StepFactory.class,
                        LoadResult.class,
                        LogServlet.class,
                        MeasuringServlet.class,
                        PacedSender.class,
                        FirstStageBean.class,
                        ForwardingBean.class,
                        SecondStageBean.class,
                        ReplyingBean.class,
                        WebRequests.class,
                        ReadingBean.class,
                        ReceiveCounter.class,
                        RelayingBean.class,
                        TimingBean.class,
                        ReplayServlet.class,
                        Sender.class,
                        TableQueue.class,
                        Window.class)
                .addAsWebInfResource(new StringAsset(webXml()), "web.xml")
                .addAsWebInfResource(new StringAsset(ejbJarXml()), "ejb-jar.xml")
                .addAsWebInfResource(new StringAsset(jbossEjb3Xml()), "jboss-ejb3.xml");
    }

    private String webXml() {
        return """
                <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
                  <resource-ref>
                    <res-ref-name>jms/factory</res-ref-name>
                    <res-type>jakarta.jms.ConnectionFactory</res-type>
                    <lookup-name>%s</lookup-name>
                  </resource-ref>
                </web-app>
                """.formatted(peer.connectionFactory());
    }

    private String ejbJarXml() {
        StringBuilder beans = new StringBuilder();
        deployedBeans.forEach(bean -> beans.append(bean(bean)));
        return """
                <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
                  <enterprise-beans>
                %s  </enterprise-beans>
                </ejb-jar>
                """.formatted(beans);
    }

    private String bean(BenchBean bean) {
        return """
                    <message-driven>
                      <ejb-name>%s</ejb-name>
                      <ejb-class>%s</ejb-class>
                      <messaging-type>jakarta.jms.MessageListener</messaging-type>
                      <transaction-type>%s</transaction-type>
                      <activation-config>
                %s      </activation-config>
                %s    </message-driven>
                """.formatted(
                        bean.queue(),
                        bean.type().getName(),
                        bean.isTransacted() ? "Container" : "Bean",
                        text(bean.activation(peer)),
                        bean.type() == InsertingBean.class ? dataSourceReference() : "");
    }

    private String dataSourceReference() {
        return """
                      <resource-ref>
                        <res-ref-name>%s</res-ref-name>
                        <res-type>javax.sql.DataSource</res-type>
                        <lookup-name>java:jboss/datasources/%s</lookup-name>
                      </resource-ref>
                """.formatted(InsertingBean.DATASOURCE_REFERENCE, peer.dataSource());
    }

    private static String text(Map<String, String> properties) {
        StringBuilder text = new StringBuilder();
        properties.forEach((name, value) -> text.append(property(name, value)));
        return text.toString();
    }

    private static String property(String name, String value) {
        return """
                        <activation-config-property>
                          <activation-config-property-name>%s</activation-config-property-name>
                          <activation-config-property-value>%s</activation-config-property-value>
                        </activation-config-property>
                """.formatted(name, value);
    }

    private String jbossEjb3Xml() {
        String pools = deployedBeans.stream()
                .filter(BenchBean::hasDefaultSessions)
                .map(BenchArchive::defaultSizePool)
                .collect(Collectors.joining());
        return """
                <jboss:ejb-jar xmlns:jboss="urn:jboss:jakartaee:1.0" xmlns="https://jakarta.ee/xml/ns/jakartaee"
                               xmlns:mdb="urn:resource-adapter-binding:2.0" version="4.0" impl-version="2.0">
                  <assembly-descriptor>
                    <mdb:resource-adapter-binding>
                      <ejb-name>*</ejb-name>
                      <mdb:resource-adapter-name>%s</mdb:resource-adapter-name>
                    </mdb:resource-adapter-binding>
                %s  </assembly-descriptor>
                </jboss:ejb-jar>
                """.formatted(peer.adapter(), pools);
    }

    private static String defaultSizePool(BenchBean bean) {
        return """
                    <pool:pool xmlns:pool="urn:ejb-pool:2.0">
                      <ejb-name>%s</ejb-name>
                      <pool:bean-instance-pool-ref>%s</pool:bean-instance-pool-ref>
                    </pool:pool>
                """.formatted(bean.queue(), DEFAULT_SIZE_POOL);
    }
}
