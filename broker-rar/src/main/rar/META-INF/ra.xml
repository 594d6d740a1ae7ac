<?xml version="1.0" encoding="UTF-8"?>
<!-- Explicit: annotation scanning does not cover the EAR's lib folder. -->
<connector xmlns="https://jakarta.ee/xml/ns/jakartaee"
           xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
           xsi:schemaLocation="https://jakarta.ee/xml/ns/jakartaee https://jakarta.ee/xml/ns/jakartaee/connector_2_1.xsd"
           version="2.1" metadata-complete="true">
  <description>Reprise: delivery to message-driven beans, and connections for applications</description>
  <display-name>Reprise resource adapter</display-name>
  <vendor-name>Reprise</vendor-name>
  <eis-type>Reprise</eis-type>
  <resourceadapter-version>2.0.0</resourceadapter-version>
  <resourceadapter>
    <resourceadapter-class>io.reprise.broker.ra.adapter.RepriseResourceAdapter</resourceadapter-class>
    <config-property>
      <description>How long a stop waits for running deliveries, ISO 8601</description>
      <config-property-name>drainTimeout</config-property-name>
      <config-property-type>java.lang.String</config-property-type>
      <config-property-value>PT30S</config-property-value>
    </config-property>
    <outbound-resourceadapter>
      <connection-definition>
        <managedconnectionfactory-class>io.reprise.broker.ra.outbound.RepriseManagedConnectionFactory</managedconnectionfactory-class>
        <config-property>
          <description>The message VPN</description>
          <config-property-name>vpn</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
          <config-property-value>default</config-property-value>
        </config-property>
        <config-property>
          <description>The client id of every connection; empty: none</description>
          <config-property-name>clientId</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>The user of every connection, for the VPN's access rules; empty: client username default</description>
          <config-property-name>userName</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>The user's password</description>
          <config-property-name>password</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
          <config-property-confidential>true</config-property-confidential>
        </config-property>
        <config-property>
          <description>Classes and packages that an ObjectMessage may deserialize, separated by commas, or *</description>
          <config-property-name>deserializationAllowList</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>Classes and packages that an ObjectMessage may not deserialize, separated by commas, or *</description>
          <config-property-name>deserializationDenyList</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>Whether messages are sent directly that don't say otherwise by JMS_Reprise_DeliveryMode</description>
          <config-property-name>sendDirect</config-property-name>
          <config-property-type>java.lang.Boolean</config-property-type>
          <config-property-value>false</config-property-value>
        </config-property>
        <config-property>
          <description>The name that @JMSConnectionFactoryDefinition uses for userName</description>
          <config-property-name>user</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>local-transactions, managed or unmanaged</description>
          <config-property-name>connectionMode</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
          <config-property-value>local-transactions</config-property-value>
        </config-property>
        <config-property>
          <description>How long connections wait for a starting broker that makes no progress, ISO 8601</description>
          <config-property-name>startupTimeout</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
          <config-property-value>PT60S</config-property-value>
        </config-property>
        <config-property>
          <description>Must equal the connection definition's attribute tracking</description>
          <config-property-name>tracking</config-property-name>
          <config-property-type>java.lang.Boolean</config-property-type>
          <config-property-value>true</config-property-value>
        </config-property>
        <connectionfactory-interface>jakarta.jms.ConnectionFactory</connectionfactory-interface>
        <connectionfactory-impl-class>io.reprise.broker.ra.outbound.ManagedJmsConnectionFactory</connectionfactory-impl-class>
        <connection-interface>java.lang.AutoCloseable</connection-interface>
        <connection-impl-class>io.reprise.broker.ra.outbound.PooledSession</connection-impl-class>
      </connection-definition>
      <!-- The next two repeat the properties above, because a definition can set only those of its own interface. -->
      <connection-definition>
        <managedconnectionfactory-class>io.reprise.broker.ra.outbound.QueueManagedConnectionFactory</managedconnectionfactory-class>
        <config-property>
          <config-property-name>vpn</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
          <config-property-value>default</config-property-value>
        </config-property>
        <config-property>
          <config-property-name>clientId</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <config-property-name>userName</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <config-property-name>password</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
          <config-property-confidential>true</config-property-confidential>
        </config-property>
        <config-property>
          <description>Classes and packages that an ObjectMessage may deserialize, separated by commas, or *</description>
          <config-property-name>deserializationAllowList</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>Classes and packages that an ObjectMessage may not deserialize, separated by commas, or *</description>
          <config-property-name>deserializationDenyList</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <config-property-name>sendDirect</config-property-name>
          <config-property-type>java.lang.Boolean</config-property-type>
          <config-property-value>false</config-property-value>
        </config-property>
        <config-property>
          <config-property-name>user</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <config-property-name>connectionMode</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
          <config-property-value>local-transactions</config-property-value>
        </config-property>
        <config-property>
          <config-property-name>startupTimeout</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
          <config-property-value>PT60S</config-property-value>
        </config-property>
        <config-property>
          <config-property-name>tracking</config-property-name>
          <config-property-type>java.lang.Boolean</config-property-type>
          <config-property-value>true</config-property-value>
        </config-property>
        <connectionfactory-interface>jakarta.jms.QueueConnectionFactory</connectionfactory-interface>
        <connectionfactory-impl-class>io.reprise.broker.ra.outbound.ManagedJmsConnectionFactory</connectionfactory-impl-class>
        <connection-interface>java.lang.AutoCloseable</connection-interface>
        <connection-impl-class>io.reprise.broker.ra.outbound.PooledSession</connection-impl-class>
      </connection-definition>
      <connection-definition>
        <managedconnectionfactory-class>io.reprise.broker.ra.outbound.TopicManagedConnectionFactory</managedconnectionfactory-class>
        <config-property>
          <config-property-name>vpn</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
          <config-property-value>default</config-property-value>
        </config-property>
        <config-property>
          <config-property-name>clientId</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <config-property-name>userName</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <config-property-name>password</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
          <config-property-confidential>true</config-property-confidential>
        </config-property>
        <config-property>
          <description>Classes and packages that an ObjectMessage may deserialize, separated by commas, or *</description>
          <config-property-name>deserializationAllowList</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>Classes and packages that an ObjectMessage may not deserialize, separated by commas, or *</description>
          <config-property-name>deserializationDenyList</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <config-property-name>sendDirect</config-property-name>
          <config-property-type>java.lang.Boolean</config-property-type>
          <config-property-value>false</config-property-value>
        </config-property>
        <config-property>
          <config-property-name>user</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <config-property-name>connectionMode</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
          <config-property-value>local-transactions</config-property-value>
        </config-property>
        <config-property>
          <config-property-name>startupTimeout</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
          <config-property-value>PT60S</config-property-value>
        </config-property>
        <config-property>
          <config-property-name>tracking</config-property-name>
          <config-property-type>java.lang.Boolean</config-property-type>
          <config-property-value>true</config-property-value>
        </config-property>
        <connectionfactory-interface>jakarta.jms.TopicConnectionFactory</connectionfactory-interface>
        <connectionfactory-impl-class>io.reprise.broker.ra.outbound.ManagedJmsConnectionFactory</connectionfactory-impl-class>
        <connection-interface>java.lang.AutoCloseable</connection-interface>
        <connection-impl-class>io.reprise.broker.ra.outbound.PooledSession</connection-impl-class>
      </connection-definition>
      <connection-definition>
        <managedconnectionfactory-class>io.reprise.broker.ra.outbound.AllVpnsManagedConnectionFactory</managedconnectionfactory-class>
        <config-property>
          <description>Must equal the connection definition's attribute tracking</description>
          <config-property-name>tracking</config-property-name>
          <config-property-type>java.lang.Boolean</config-property-type>
          <config-property-value>true</config-property-value>
        </config-property>
        <connectionfactory-interface>javax.naming.Context</connectionfactory-interface>
        <connectionfactory-impl-class>io.reprise.broker.ra.outbound.VpnFactories</connectionfactory-impl-class>
        <connection-interface>java.lang.AutoCloseable</connection-interface>
        <connection-impl-class>io.reprise.broker.ra.outbound.PooledSession</connection-impl-class>
      </connection-definition>
      <transaction-support>XATransaction</transaction-support>
      <reauthentication-support>false</reauthentication-support>
    </outbound-resourceadapter>
    <inbound-resourceadapter>
      <messageadapter>
        <messagelistener>
          <messagelistener-type>jakarta.jms.MessageListener</messagelistener-type>
          <activationspec>
            <activationspec-class>io.reprise.broker.ra.inbound.RepriseActivationSpec</activationspec-class>
          </activationspec>
        </messagelistener>
      </messageadapter>
    </inbound-resourceadapter>
    <adminobject>
      <adminobject-interface>jakarta.jms.Queue</adminobject-interface>
      <adminobject-class>io.reprise.broker.ra.jms.RepriseQueue</adminobject-class>
      <config-property>
        <config-property-name>name</config-property-name>
        <config-property-type>java.lang.String</config-property-type>
      </config-property>
    </adminobject>
    <adminobject>
      <adminobject-interface>jakarta.jms.Topic</adminobject-interface>
      <adminobject-class>io.reprise.broker.ra.jms.RepriseTopic</adminobject-class>
      <config-property>
        <config-property-name>name</config-property-name>
        <config-property-type>java.lang.String</config-property-type>
      </config-property>
    </adminobject>
  </resourceadapter>
</connector>
