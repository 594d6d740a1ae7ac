package io.reprise.broker.cli.server;

import io.reprise.broker.cli.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Document;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** What a server's configuration file says about Reprise. A running server keeps the file up to date. */
record ServerState(WildFly wildFly, Document file, List<String> scannedDeployments) {
    static final String EAR = "broker-ear.ear";
    static final String HOLD = "reprise.upgrade.hold";
    static final String DRIVER = "reprise-mariadb-driver.jar";
    private static final String DATASOURCE = "//datasource[@pool-name='RepriseDS']";
    private static final String DEPLOYMENT = "/server/deployments/deployment";

    static ServerState read(WildFly wildFly, String fileName) throws IOException {
        Path path = wildFly.configuration(fileName);
        if (!Files.isRegularFile(path)) {
            throw ExitCode.USAGE.failure(path + " does not exist. Name the server's file with --server-config.");
        }
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            DocumentBuilder parser = factory.newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler());
            return new ServerState(wildFly, parser.parse(path.toFile()), scanned(wildFly));
        } catch (SAXException | ParserConfigurationException malformed) {
            throw ExitCode.FAILED.failure(path + " is not valid XML: " + malformed.getMessage());
        }
    }

    private static List<String> scanned(WildFly wildFly) throws IOException {
        List<String> names = new ArrayList<>();
        Path folder = wildFly.home().resolve("standalone/deployments");
        if (Files.isDirectory(folder)) {
            try (DirectoryStream<Path> archives = Files.newDirectoryStream(folder, "*.{war,ear,jar,rar,xml}")) {
                archives.forEach(archive -> names.add(String.valueOf(archive.getFileName())));
            }
        }
        return names;
    }

    boolean hasMessaging() {
        return has("//extension[@module='org.wildfly.extension.messaging-activemq']");
    }

    boolean isSetUp() {
        return has(DATASOURCE);
    }

    String databaseUrl() {
        return text(DATASOURCE + "/connection-url").strip();
    }

    /** Returns the datasource's {@code user-name} or {@code password} as written; empty if it has none. */
    String credential(String name) {
        return text(DATASOURCE + "/security/@" + name + " | " + DATASOURCE + "/security/" + name);
    }

    String mode() {
        return has("//system-properties/property[@name='reprise.mode' and @value='replace']") ? "replace" : "coexist";
    }

    boolean isClusterNode() {
        return has("//system-properties/property[@name='reprise.cluster.channelFactory']");
    }

    /** Whether a broker from before release 2.0 is deployed. The earliest ones did not record their version. */
    boolean hasRelease1() {
        return hasBroker() && broker().brokerVersion().matches("([01]\\.|\\D).*");
    }

    /** Returns the value of {@link #HOLD} as written; empty if it is not set. */
    String hold() {
        return property(HOLD).orElse("");
    }

    /** Returns a system property's value as written. */
    Optional<String> property(String name) {
        String path = "//system-properties/property[@name='" + name + "']";
        return has(path) ? Optional.of(text(path + "/@value")) : Optional.empty();
    }

    List<String> datasourceNames() {
        return each("(//datasource | //xa-datasource)/@pool-name")
                .map(this::text)
                .toList();
    }

    /** Returns the roles that Artemis's security settings name. */
    List<String> artemisRoles() {
        return each("//security-setting/role/@name").map(this::text).toList();
    }

    boolean hasBridge() {
        return has("//jms-bridge[starts-with(@name, 'reprise-')]");
    }

    boolean hasBroker() {
        return has(DEPLOYMENT + "[@name='" + EAR + "']");
    }

    /** Returns the SHA-1 of the broker that is deployed and enabled; empty if there is none. */
    String brokerDigest() {
        return text(DEPLOYMENT + "[@name='" + EAR + "' and not(@enabled='false')]/content/@sha1");
    }

    /** Returns the SHA-1 of the driver that the setup script deployed; empty if there is none. */
    String driverDigest() {
        return text(DEPLOYMENT + "[@name='" + DRIVER + "']/content/@sha1");
    }

    boolean hasApplications() {
        return !applications().isEmpty();
    }

    boolean isProvisioned() {
        return has("//system-properties/property[@name='reprise.provisioned']");
    }

    /** Whether the broker's users can come from anywhere but a properties realm with WildFly's own file. */
    boolean hasExternalUsers() {
        String chosen = "//system-properties/property[@name='reprise.login.securityDomain']/@value";
        String web =
                "//*[servlet-container]//application-security-domain[@name=" + (has(chosen) ? chosen : "'other'") + "]";
        String factory = "//http-authentication-factory[@name=" + web + "/@http-authentication-factory]";
        String domain = "//security-domain[@name='" + text(web + "/@security-domain")
                + text(factory + "/@security-domain") + "']";
        return !has("//properties-realm[@name=" + domain
                + "[not(@realm-mapper)]/@default-realm]/users-properties[contains(@path, '" + Administrator.USERS_FILE
                + "')]");
    }

    /** Whether the server has the realm that {@code reprise-bearer.cli} of release 1.0.0 added for all applications. */
    boolean hasEarlyTokenRealm() {
        return has("//token-realm[@name='reprise-tokens']");
    }

    boolean hasHttpListener() {
        return has("//http-listener");
    }

    /** Returns the datasources of the configuration, other than the broker's, that use the broker's driver. */
    List<String> otherDatasourcesOfDriver() {
        return each("(//datasource | //xa-datasource)[normalize-space(driver)='" + DRIVER
                        + "' and @pool-name!='RepriseDS']")
                .map(datasource -> text(datasource + "/@pool-name"))
                .toList();
    }

    /** Whether the configuration refers to the broker's datasource, as a default binding or a JDBC realm may. */
    boolean sharesDatasource() {
        return has("//*[not(@pool-name='RepriseDS')]/@*[.='RepriseDS' or .='java:jboss/datasources/RepriseDS']");
    }

    Optional<DeployedContent> deployment(String name) {
        return Stream.concat(each(DEPLOYMENT).map(this::content), applications().stream())
                .filter(content -> content.name().equals(name))
                .findFirst();
    }

    DeployedContent broker() {
        return content(DEPLOYMENT + "[@name='" + EAR + "']");
    }

    List<DeployedContent> applications() {
        Path folder = wildFly.home().resolve("standalone/deployments");
        return Stream.concat(
                        each(DEPLOYMENT + "[@name!='" + EAR + "' and @name!='" + DRIVER + "']")
                                .map(this::content),
                        scannedDeployments.stream()
                                .map(name -> new DeployedContent(
                                        name,
                                        folder.resolve(name),
                                        !Files.exists(folder.resolve(name + ".undeployed")))))
                .toList();
    }

    /** WildFly keeps managed content under its digest. Unmanaged content stays at its own path. */
    private DeployedContent content(String deployment) {
        String unmanaged = text(deployment + "/*/@path");
        String base = text(deployment + "/*/@relative-to").equals("jboss.home.dir") ? "" : "standalone";
        String managed = "data/content/" + text(deployment + "/content/@sha1").replaceFirst("..", "$0/") + "/content";
        return new DeployedContent(
                text(deployment + "/@name"),
                wildFly.home().resolve(base).resolve(unmanaged.isEmpty() ? managed : unmanaged),
                !has(deployment + "[@enabled='false']"));
    }

    /** Returns a path for each element that the given one selects. */
    private Stream<String> each(String path) {
        return IntStream.rangeClosed(1, Integer.parseInt(text("count(" + path + ")")))
                .mapToObj(index -> "(" + path + ")[" + index + "]");
    }

    boolean has(String path) {
        return text("boolean(" + path + ")").equals("true");
    }

    /** Evaluates an XPath expression on the configuration. */
    String text(String path) {
        try {
            return XPathFactory.newInstance().newXPath().evaluate(path, file);
        } catch (XPathExpressionException malformed) {
            throw new IllegalArgumentException(path, malformed);
        }
    }
}
