<?xml version="1.0" encoding="UTF-8"?>
<!-- With finalize.cli, this equals reprise-setup.cli in replace mode, which gives the reasons. LayersMatchScriptsIT compares the two. -->
<layer-spec xmlns="urn:jboss:galleon:layer-spec:2.0" name="reprise">
  <!-- Offers the layer to WildFly Glow as an add-on -->
  <props>
    <prop name="org.wildfly.rule.add-on" value="reprise,reprise"/>
    <prop name="org.wildfly.rule.add-on-depends-on" value="none"/>
    <prop name="org.wildfly.rule.add-on-description" value="The Reprise message broker"/>
  </props>
  <dependencies>
    <layer name="datasources-web-server"/>
    <layer name="core-tools"/>
    <layer name="deployment-scanner"/>
    <layer name="ee-concurrency"/>
    <layer name="ejb"/>
    <layer name="embedded-activemq"/>
    <layer name="jaxrs"/>
    <layer name="jmx"/>
    <layer name="jpa"/>
    <layer name="jsonb"/>
    <layer name="jsonp"/>
    <layer name="request-controller"/>
    <layer name="microprofile-health" optional="true"/>
  </dependencies>

  <!-- The database. The driver is a module here, under the name that the script deploys it with -->
  <feature spec="subsystem.datasources.jdbc-driver">
    <param name="jdbc-driver" value="reprise-mariadb-driver.jar"/>
    <param name="driver-module-name" value="io.reprise.mariadb"/>
    <param name="driver-xa-datasource-class-name" value="org.mariadb.jdbc.MariaDbDataSource"/>
  </feature>
  <feature spec="subsystem.datasources.data-source">
    <param name="data-source" value="RepriseDS"/>
    <param name="jndi-name" value="java:jboss/datasources/RepriseDS"/>
    <param name="jta" value="false"/>
    <param name="use-ccm" value="false"/>
    <param name="driver-name" value="reprise-mariadb-driver.jar"/>
    <param name="connection-url" value="${env.REPRISE_DB_URL}"/>
    <param name="user-name" value="${env.REPRISE_DB_USER:reprise}"/>
    <param name="password" value="${env.REPRISE_DB_PASSWORD}"/>
    <param name="transaction-isolation" value="TRANSACTION_READ_COMMITTED"/>
    <param name="min-pool-size" value="2"/>
    <param name="max-pool-size" value="${env.REPRISE_DB_CONNECTIONS:50}"/>
    <param name="validate-on-match" value="true"/>
    <param name="background-validation" value="false"/>
    <param name="valid-connection-checker-class-name" value="org.jboss.jca.adapters.jdbc.extensions.novendor.JDBC4ValidConnectionChecker"/>
    <param name="exception-sorter-class-name" value="org.jboss.jca.adapters.jdbc.extensions.mysql.MySQLExceptionSorter"/>
  </feature>

  <!-- Message-driven beans -->
  <feature spec="subsystem.ejb3">
    <param name="default-mdb-instance-pool" value="reprise-mdb-pool"/>
  </feature>
  <feature spec="subsystem.ejb3.strict-max-bean-instance-pool">
    <param name="strict-max-bean-instance-pool" value="reprise-mdb-pool"/>
    <param name="max-pool-size" value="${env.REPRISE_MDB_POOL:64}"/>
    <param name="timeout" value="5"/>
    <param name="timeout-unit" value="MINUTES"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="ejb.resource-adapter-name"/>
    <param name="value" value="broker-ear.ear#broker-rar.rar"/>
  </feature>

  <!-- Transactions. The installer generates an identifier. All servers of one build would share that, so reprise-prepare.sh requires one -->
  <feature spec="subsystem.transactions">
    <param name="node-identifier" value="${jboss.tx.node.id}"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="RecoveryEnvironmentBean.periodicRecoveryPeriod"/>
    <param name="value" value="${RecoveryEnvironmentBean.periodicRecoveryPeriod:10}"/>
  </feature>

  <!-- Replace mode -->
  <feature spec="system-property">
    <param name="system-property" value="reprise.mode"/>
    <param name="value" value="replace"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.artemis.redirectBeans"/>
    <param name="value" value="true"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.jndi.default"/>
    <param name="value" value="java:jboss/DefaultJMSConnectionFactory"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.jndi.managed"/>
    <param name="value" value="java:/JmsXA"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.jndi.unmanaged"/>
    <param name="value" value="java:/ConnectionFactory"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.jndi.target"/>
    <param name="value" value="java:global/reprise-root/jms/RepriseJmsXA"/>
  </feature>
  <feature spec="subsystem.naming.binding">
    <param name="binding" value="java:global/reprise-root"/>
    <param name="binding-type" value="external-context"/>
    <param name="class" value="javax.naming.InitialContext"/>
    <param name="module" value="org.jboss.as.naming"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.wire.core.httpEndpoints"/>
    <param name="value" value='"http-acceptor,http-acceptor-throughput"'/>
  </feature>

  <!-- Large messages over HTTP -->
  <feature spec="subsystem.undertow.server.http-listener">
    <param name="server" value="default-server"/>
    <param name="http-listener" value="default"/>
    <param name="max-post-size" value="33554432"/>
  </feature>

  <feature-group name="reprise-provisioned"/>

  <packages>
    <package name="reprise"/>
    <package name="io.reprise.mariadb"/>
  </packages>
</layer-spec>
