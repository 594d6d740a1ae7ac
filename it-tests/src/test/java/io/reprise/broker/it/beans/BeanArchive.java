package io.reprise.broker.it.beans;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** Builds an application that declares its beans in a descriptor, so that one class can serve as many beans. */
final class BeanArchive {
    private final WebArchive archive;
    private final StringBuilder beans = new StringBuilder();
    private int count;

    BeanArchive(String name) {
        archive = ShrinkWrap.create(WebArchive.class, name);
    }

    /** @param properties activation properties, each as {@code name=value} */
    BeanArchive bean(Class<?> type, String... properties) {
        archive.addClass(type);
        beans.append("""
                <message-driven>
                  <ejb-name>Bean%d</ejb-name>
                  <ejb-class>%s</ejb-class>
                  <messaging-type>jakarta.jms.MessageListener</messaging-type>
                  <activation-config>%s</activation-config>
                </message-driven>""".formatted(
                        ++count,
                        type.getName(),
                        Stream.of(properties).map(BeanArchive::property).collect(Collectors.joining())));
        return this;
    }

    private static String property(String assignment) {
        String[] parts = assignment.split("=", 2);
        return """
                <activation-config-property>
                  <activation-config-property-name>%s</activation-config-property-name>
                  <activation-config-property-value>%s</activation-config-property-value>
                </activation-config-property>""".formatted(parts[0], parts[1]);
    }

    WebArchive build() {
        return archive.addAsWebInfResource(new StringAsset("""
                <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
                  <enterprise-beans>%s</enterprise-beans>
                </ejb-jar>""".formatted(beans)), "ejb-jar.xml");
    }
}
