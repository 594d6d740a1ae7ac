<?xml version="1.0" encoding="UTF-8"?>
<!-- WildFly starts an adapter that defines connection factories only if one of them is named, here or in its configuration. -->
<ironjacamar xmlns="http://www.ironjacamar.org/doc/schema"
             xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
             xsi:schemaLocation="http://www.ironjacamar.org/doc/schema http://www.ironjacamar.org/doc/schema/ironjacamar_1_2.xsd">
  <transaction-support>XATransaction</transaction-support>
  <connection-definitions>
    <!-- tracking=false: a connection that was opened before a transaction must outlive it. IronJacamar would otherwise destroy it. -->
    <connection-definition jndi-name="java:/jms/RepriseConnectionFactory"
                           class-name="io.reprise.broker.ra.outbound.RepriseManagedConnectionFactory"
                           pool-name="RepriseConnectionFactory"
                           use-java-context="true"
                           tracking="false">
      <config-property name="tracking">false</config-property>
      <xa-pool>
        <min-pool-size>0</min-pool-size>
        <max-pool-size>200</max-pool-size>
      </xa-pool>
      <validation>
        <validate-on-match>true</validate-on-match>
      </validation>
      <recovery>
        <!-- WildFly runs recovery only if a user is set, although the adapter needs none. -->
        <recover-credential>
          <user-name>recovery</user-name>
          <password>recovery</password>
        </recover-credential>
      </recovery>
    </connection-definition>
    <connection-definition jndi-name="java:/jms/RepriseJmsXA"
                           class-name="io.reprise.broker.ra.outbound.RepriseManagedConnectionFactory"
                           pool-name="RepriseJmsXA"
                           use-java-context="true"
                           tracking="false">
      <config-property name="tracking">false</config-property>
      <config-property name="connectionMode">managed</config-property>
      <xa-pool>
        <min-pool-size>0</min-pool-size>
        <max-pool-size>200</max-pool-size>
      </xa-pool>
      <validation>
        <validate-on-match>true</validate-on-match>
      </validation>
      <recovery>
        <recover-credential>
          <user-name>recovery</user-name>
          <password>recovery</password>
        </recover-credential>
      </recovery>
    </connection-definition>
    <!-- A context with one factory for each VPN, such as java:/jms/RepriseVpn/hr. -->
    <connection-definition jndi-name="java:/jms/RepriseVpn"
                           class-name="io.reprise.broker.ra.outbound.AllVpnsManagedConnectionFactory"
                           pool-name="RepriseVpn"
                           use-java-context="true"
                           tracking="false">
      <config-property name="tracking">false</config-property>
      <xa-pool>
        <min-pool-size>0</min-pool-size>
        <max-pool-size>200</max-pool-size>
      </xa-pool>
      <!-- Gives each VPN and user a pool of its own. -->
      <security>
        <application/>
      </security>
      <validation>
        <validate-on-match>true</validate-on-match>
      </validation>
      <recovery>
        <recover-credential>
          <user-name>recovery</user-name>
          <password>recovery</password>
        </recover-credential>
      </recovery>
    </connection-definition>
    <!-- Its connections bypass the pool. The factories above recover the branches of its XA sessions. -->
    <connection-definition jndi-name="java:/jms/RepriseUnmanagedConnectionFactory"
                           class-name="io.reprise.broker.ra.outbound.RepriseManagedConnectionFactory"
                           pool-name="RepriseUnmanagedConnectionFactory"
                           use-java-context="true">
      <config-property name="connectionMode">unmanaged</config-property>
      <recovery no-recovery="true"/>
    </connection-definition>
  </connection-definitions>
</ironjacamar>
