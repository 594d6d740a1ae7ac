package io.reprise.broker.it.bench;

import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** Packages {@link IdleServlet} behind the same login as the broker's web module. */
final class IdleServletArchive {
    static final String PATH = "/idle/nothing";

    private IdleServletArchive() {}

    static WebArchive create() {
        return ShrinkWrap.create(WebArchive.class, "idle.war")
                .addClass(IdleServlet.class)
                .addAsWebInfResource(new StringAsset("""
                        <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
                          <login-config><auth-method>BASIC</auth-method><realm-name>Reprise</realm-name></login-config>
                        </web-app>
                        """), "web.xml")
                .addAsWebInfResource(
                        new StringAsset("<jboss-web><security-domain>other</security-domain></jboss-web>"),
                        "jboss-web.xml");
    }
}
