<?xml version="1.0" encoding="UTF-8"?>
<!-- What "reprise server install" sets in WildFly for production. ProductionPropertyTest compares the two. -->
<layer-spec xmlns="urn:jboss:galleon:layer-spec:2.0" name="reprise-production">
  <!-- Offers the layer to WildFly Glow as an add-on -->
  <props>
    <prop name="org.wildfly.rule.add-on" value="reprise,reprise-production"/>
    <prop name="org.wildfly.rule.add-on-depends-on" value="none"/>
    <prop name="org.wildfly.rule.add-on-description" value="The Reprise message broker, with settings for production"/>
  </props>
  <dependencies>
    <layer name="reprise"/>
    <!-- Repeated for Glow, which otherwise asks for a messaging add-on -->
    <layer name="embedded-activemq"/>
  </dependencies>

  <feature spec="system-property">
    <param name="system-property" value="reprise.maxSequentialDeliveryFailures"/>
    <param name="value" value="${reprise.maxSequentialDeliveryFailures:5}"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.failurePauseInterval"/>
    <param name="value" value="${reprise.failurePauseInterval:PT1S}"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.outageExceptions"/>
    <param name="value" value="${reprise.outageExceptions:java.net.SocketException,java.net.SocketTimeoutException,java.net.http.HttpTimeoutException}"/>
  </feature>

  <packages>
    <package name="reprise-production"/>
  </packages>
</layer-spec>
