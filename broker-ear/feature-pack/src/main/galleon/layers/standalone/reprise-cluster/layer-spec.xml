<?xml version="1.0" encoding="UTF-8"?>
<!-- This equals reprise-cluster.cli with TLS, which gives the reasons. LayersMatchScriptsIT compares the two. -->
<layer-spec xmlns="urn:jboss:galleon:layer-spec:2.0" name="reprise-cluster">
  <!-- Offers the layer to WildFly Glow as an add-on -->
  <props>
    <prop name="org.wildfly.rule.add-on" value="reprise,reprise-cluster"/>
    <prop name="org.wildfly.rule.add-on-depends-on" value="none"/>
    <prop name="org.wildfly.rule.add-on-description" value="The Reprise message broker, as a node of a cluster"/>
  </props>
  <dependencies>
    <layer name="reprise"/>
    <!-- Repeated for Glow, which otherwise asks for a messaging add-on -->
    <layer name="embedded-activemq"/>
  </dependencies>

  <!-- Elytron also opens the stores during the build, which has no keys. So they are optional here, and reprise-prepare.sh requires them -->
  <feature spec="subsystem.elytron.key-store">
    <param name="key-store" value="reprise-cluster-key"/>
    <param name="type" value="PKCS12"/>
    <param name="path" value="${env.REPRISE_CLUSTER_KEYSTORE:none}"/>
    <param name="credential-reference" value='{clear-text="${env.REPRISE_CLUSTER_KEYSTORE_PASSWORD:none}"}'/>
  </feature>
  <feature spec="subsystem.elytron.key-store">
    <param name="key-store" value="reprise-cluster-trust"/>
    <param name="type" value="PKCS12"/>
    <param name="path" value="${env.REPRISE_CLUSTER_TRUSTSTORE,env.REPRISE_CLUSTER_KEYSTORE:none}"/>
    <param name="credential-reference" value='{clear-text="${env.REPRISE_CLUSTER_TRUSTSTORE_PASSWORD,env.REPRISE_CLUSTER_KEYSTORE_PASSWORD:none}"}'/>
  </feature>
  <feature spec="subsystem.elytron.key-manager">
    <param name="key-manager" value="reprise-cluster"/>
    <param name="key-store" value="reprise-cluster-key"/>
    <param name="credential-reference" value='{clear-text="${env.REPRISE_CLUSTER_KEYSTORE_PASSWORD:none}"}'/>
  </feature>
  <feature spec="subsystem.elytron.trust-manager">
    <param name="trust-manager" value="reprise-cluster"/>
    <param name="key-store" value="reprise-cluster-trust"/>
  </feature>
  <feature spec="subsystem.elytron.server-ssl-context">
    <param name="server-ssl-context" value="reprise-cluster-server"/>
    <param name="need-client-auth" value="true"/>
    <param name="key-manager" value="reprise-cluster"/>
    <param name="trust-manager" value="reprise-cluster"/>
    <param name="protocols" value="[TLSv1.3]"/>
    <param name="cipher-suite-names" value="TLS_AES_256_GCM_SHA384:TLS_AES_128_GCM_SHA256"/>
  </feature>
  <feature spec="subsystem.elytron.client-ssl-context">
    <param name="client-ssl-context" value="reprise-cluster-client"/>
    <param name="key-manager" value="reprise-cluster"/>
    <param name="trust-manager" value="reprise-cluster"/>
    <param name="protocols" value="[TLSv1.3]"/>
    <param name="cipher-suite-names" value="TLS_AES_256_GCM_SHA384:TLS_AES_128_GCM_SHA256"/>
  </feature>

  <!-- The transport -->
  <feature spec="interface">
    <param name="interface" value="reprise-cluster"/>
    <param name="inet-address" value="${env.REPRISE_CLUSTER_ADDRESS:127.0.0.1}"/>
  </feature>
  <feature spec="socket-binding-group.socket-binding">
    <param name="socket-binding-group" value="standard-sockets"/>
    <param name="socket-binding" value="reprise-cluster"/>
    <param name="interface" value="reprise-cluster"/>
    <param name="port" value="${env.REPRISE_CLUSTER_PORT:7900}"/>
    <param name="fixed-port" value="true"/>
  </feature>
  <feature spec="subsystem.jgroups"/>
  <feature spec="subsystem.jgroups.stack">
    <param name="stack" value="reprise"/>
  </feature>
  <feature spec="subsystem.jgroups.stack.transport.TCP">
    <param name="stack" value="reprise"/>
    <param name="socket-binding" value="reprise-cluster"/>
    <param name="client-ssl-context" value="reprise-cluster-client"/>
    <param name="server-ssl-context" value="reprise-cluster-server"/>
    <param name="properties" value="{tcp_nodelay=true,linger=1,peer_addr_read_timeout=3000}"/>
  </feature>
  <feature spec="subsystem.jgroups.stack.protocol">
    <param name="stack" value="reprise"/>
    <param name="protocol" value="org.jgroups.protocols.TCPPING"/>
    <param name="properties" value='{initial_hosts="${env.REPRISE_CLUSTER_MEMBERS}"}'/>
  </feature>
  <feature spec="subsystem.jgroups.stack.protocol">
    <param name="stack" value="reprise"/>
    <param name="protocol" value="MERGE3"/>
    <param name="properties" value="{min_interval=1000,max_interval=3000}"/>
  </feature>
  <feature spec="subsystem.jgroups.stack.protocol">
    <param name="stack" value="reprise"/>
    <param name="protocol" value="FD_ALL3"/>
    <param name="properties" value="{timeout=3000,interval=500}"/>
  </feature>
  <feature spec="subsystem.jgroups.stack.protocol">
    <param name="stack" value="reprise"/>
    <param name="protocol" value="VERIFY_SUSPECT2"/>
    <param name="properties" value="{timeout=500}"/>
  </feature>
  <feature spec="subsystem.jgroups.stack.protocol">
    <param name="stack" value="reprise"/>
    <param name="protocol" value="NAKACK4"/>
  </feature>
  <feature spec="subsystem.jgroups.stack.protocol">
    <param name="stack" value="reprise"/>
    <param name="protocol" value="UNICAST3"/>
  </feature>
  <feature spec="subsystem.jgroups.stack.protocol">
    <param name="stack" value="reprise"/>
    <param name="protocol" value="pbcast.GMS"/>
  </feature>
  <feature spec="subsystem.jgroups.stack.protocol">
    <param name="stack" value="reprise"/>
    <param name="protocol" value="FRAG4"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.cluster.channelFactory"/>
    <param name="value" value="java:jboss/jgroups/factory/reprise"/>
  </feature>

  <!-- Shorter time-outs -->
  <feature spec="subsystem.datasources.data-source">
    <param name="data-source" value="RepriseDS"/>
    <param name="use-fast-fail" value="true"/>
    <param name="valid-connection-checker-properties" value="{pingTimeOut=1}"/>
    <param name="flush-strategy" value="IdleConnections"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.engine.answerTimeout"/>
    <param name="value" value="3000"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.engine.ownerSilence"/>
    <param name="value" value="6"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.engine.idleTransaction"/>
    <param name="value" value="3"/>
  </feature>
</layer-spec>
