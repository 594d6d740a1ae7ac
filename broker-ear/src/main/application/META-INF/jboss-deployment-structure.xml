<?xml version="1.0" encoding="UTF-8"?>
<jboss-deployment-structure xmlns="urn:jboss:deployment-structure:1.3">
  <!-- The adapter looks the engine up by the interfaces in lib/ alone and doesn't rely on seeing the EJB jar. -->
  <ear-subdeployments-isolated>true</ear-subdeployments-isolated>
  <sub-deployment name="broker-ejb.jar">
    <!-- The engine must not depend on the default connection factory, which in replace mode is bound after it starts. -->
    <exclude-subsystems>
      <subsystem name="messaging-activemq"/>
    </exclude-subsystems>
    <dependencies>
      <!-- The engine makes its EntityManagerFactory itself, from the server's Hibernate (LOG.md L29). -->
      <module name="org.hibernate"/>
      <!-- The transport of a cluster (JGroupsTransport). A single server does without. -->
      <module name="org.jgroups" optional="true"/>
      <module name="org.wildfly.clustering.jgroups.api" optional="true"/>
    </dependencies>
  </sub-deployment>
  <sub-deployment name="broker-rar.rar">
    <dependencies>
      <!-- Gives the branches of deliveries the name by which recovery finds them (NamedResource); the adapter does without. -->
      <module name="org.jboss.jboss-transaction-spi" optional="true"/>
    </dependencies>
  </sub-deployment>
  <sub-deployment name="broker-web.war">
    <dependencies>
      <!-- UrlEscaper reads the HTTP listener's options. -->
      <module name="org.jboss.xnio"/>
      <!-- Asks the application's security domain about users of beans (SecurityDomainCredentials). -->
      <module name="org.wildfly.security.elytron"/>
      <!-- Finds the credential store and the HTTP host (ServerServices). -->
      <module name="org.jboss.msc"/>
      <!-- The HTTP client of webhooks sets extended socket options. -->
      <module name="jdk.net"/>
    </dependencies>
  </sub-deployment>
</jboss-deployment-structure>
