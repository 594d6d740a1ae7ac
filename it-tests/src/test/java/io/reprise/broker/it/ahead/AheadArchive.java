package io.reprise.broker.it.ahead;

import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** Builds {@code ahead.war}, which has one bean of each {@link BeanKind}. */
final class AheadArchive {

    private AheadArchive() {}

    static WebArchive create(Path folder) {
        String descriptor = Stream.of(BeanKind.values())
                .map(kind -> bean(kind, folder))
                .collect(Collectors.joining(
                        "",
                        "<ejb-jar xmlns=\"https://jakarta.ee/xml/ns/jakartaee\" version=\"4.0\"><enterprise-beans>",
                        "</enterprise-beans></ejb-jar>"));
        return ShrinkWrap.create(WebArchive.class, "ahead.war")
                .addClasses(BeanKind.class, Call.class, RecordingBean.class, SeriesServlet.class)
                .addAsWebInfResource(new StringAsset(descriptor), "ejb-jar.xml")
                .addAsWebInfResource(EmptyAsset.INSTANCE, "beans.xml");
    }

    private static String bean(BeanKind kind, Path folder) {
        return """
                <message-driven>
                  <ejb-name>%s</ejb-name>
                  <ejb-class>%s</ejb-class>
                  <messaging-type>jakarta.jms.MessageListener</messaging-type>
                  <transaction-type>%s</transaction-type>
                  <activation-config>%s</activation-config>
                  <env-entry>
                    <env-entry-name>%s</env-entry-name>
                    <env-entry-type>java.lang.String</env-entry-type>
                    <env-entry-value>%s</env-entry-value>
                  </env-entry>
                </message-driven>
                """.formatted(
                        kind,
                        RecordingBean.class.getName(),
                        kind.transacted ? "Container" : "Bean",
                        property("destination", kind.queue())
                                + property("maxSession", kind.sessions)
                                + (kind.asksToRunAhead() ? property("maxUnconfirmedMessages", kind.maxAhead) : ""),
                        RecordingBean.FOLDER,
                        folder);
    }

    private static String property(String name, Object value) {
        return """
                <activation-config-property>
                  <activation-config-property-name>%s</activation-config-property-name>
                  <activation-config-property-value>%s</activation-config-property-value>
                </activation-config-property>
                """.formatted(name, value);
    }
}
