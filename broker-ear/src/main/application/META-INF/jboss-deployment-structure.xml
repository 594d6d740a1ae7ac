<?xml version="1.0" encoding="UTF-8"?>
<jboss-deployment-structure xmlns="urn:jboss:deployment-structure:1.3">
  <!-- The adapter finds the engine only through the interfaces in lib/, and needs no access to the EJB jar. -->
  <ear-subdeployments-isolated>true</ear-subdeployments-isolated>
  <deployment>
    <dependencies>
      <!-- Resolves the expressions in a definitions file (DefinitionExpressions). -->
      <module name="org.jboss.dmr"/>
    </dependencies>
  </deployment>
  <sub-deployment name="broker-ejb.jar">
    <!-- The engine must not depend on the default connection factory, which in replace mode is bound after it starts. -->
    <exclude-subsystems>
      <subsystem name="messaging-activemq"/>
    </exclude-subsystems>
    <dependencies>
      <!-- The engine creates its own EntityManagerFactory with the server's Hibernate (LOG.md L29). -->
      <module name="org.hibernate"/>
      <!-- The transport of a cluster (JGroupsTransport). A single server does not use it. -->
      <module name="org.jgroups" optional="true"/>
      <module name="org.wildfly.clustering.jgroups.api" optional="true"/>
    </dependencies>
  </sub-deployment>
  <sub-deployment name="broker-rar.rar">
    <dependencies>
      <!-- Names the XA branches of deliveries for recovery (NamedResource). The adapter also works without it. -->
      <module name="org.jboss.jboss-transaction-spi" optional="true"/>
    </dependencies>
  </sub-deployment>
  <sub-deployment name="broker-web.war">
    <dependencies>
      <!-- UrlEscaper reads the HTTP listener's options. -->
      <module name="org.jboss.xnio"/>
      <!-- Authenticates the users of beans in the application's security domain (SecurityDomainCredentials). -->
      <module name="org.wildfly.security.elytron"/>
      <!-- The realms whose internals LdapNames and RealmIdentities check. -->
      <module name="org.wildfly.security.elytron-base" optional="true"/>
      <!-- Finds the credential store and the HTTP host (ServerServices). -->
      <module name="org.jboss.msc"/>
      <!-- The HTTP client of webhooks sets extended socket options. -->
      <module name="jdk.net"/>
    </dependencies>
  </sub-deployment>
  <!-- For an application whose definition names the adapter: the classes that WildFly loads through it, without the adapter's libraries. -->
  <module name="deployment.broker-ear.ear.adapter">
    <dependencies>
      <module name="deployment.broker-ear.ear.broker-rar.rar" export="true">
        <imports>
          <include path="io/reprise/broker/ra/**"/>
          <exclude path="**"/>
        </imports>
      </module>
    </dependencies>
  </module>
</jboss-deployment-structure>
