<?xml version="1.0" encoding="UTF-8"?>
<!-- The settings that a provisioned server has in addition to those of the scripts -->
<feature-group-spec xmlns="urn:jboss:galleon:feature-group:1.0" name="reprise-provisioned">
  <feature spec="system-property">
    <param name="system-property" value="reprise.provisioned"/>
    <param name="value" value="true"/>
  </feature>

  <!-- SIGTERM lets requests and deliveries finish -->
  <feature spec="system-property">
    <param name="system-property" value="org.wildfly.sigterm.suspend.timeout"/>
    <param name="value" value="${org.wildfly.sigterm.suspend.timeout,env.REPRISE_STOP_TIMEOUT:30}"/>
  </feature>

  <!-- WildFly resolves ${reprise.wire.address} from -D, or else from the variable REPRISE_WIRE_ADDRESS -->
  <feature spec="system-property">
    <param name="system-property" value="reprise.wire.address"/>
    <param name="value" value="${reprise.wire.address:127.0.0.1}"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.wire.allowPlainText"/>
    <param name="value" value="${reprise.wire.allowPlainText:false}"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.wire.sslContext"/>
    <param name="value" value="${reprise.wire.sslContext:}"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.wire.amqp.enabled"/>
    <param name="value" value="${reprise.wire.amqp.enabled:false}"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.wire.amqp.port"/>
    <param name="value" value="${reprise.wire.amqp.port:5672}"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.wire.amqps.enabled"/>
    <param name="value" value="${reprise.wire.amqps.enabled:false}"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.wire.amqps.port"/>
    <param name="value" value="${reprise.wire.amqps.port:5671}"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.wire.mqtt.enabled"/>
    <param name="value" value="${reprise.wire.mqtt.enabled:false}"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.wire.mqtt.port"/>
    <param name="value" value="${reprise.wire.mqtt.port:1883}"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.wire.mqtts.enabled"/>
    <param name="value" value="${reprise.wire.mqtts.enabled:false}"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.wire.mqtts.port"/>
    <param name="value" value="${reprise.wire.mqtts.port:8883}"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.wire.ws.enabled"/>
    <param name="value" value="${reprise.wire.ws.enabled:false}"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.wire.ws.port"/>
    <param name="value" value="${reprise.wire.ws.port:8083}"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.wire.wss.enabled"/>
    <param name="value" value="${reprise.wire.wss.enabled:false}"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.wire.wss.port"/>
    <param name="value" value="${reprise.wire.wss.port:8084}"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.wire.core.enabled"/>
    <param name="value" value="${reprise.wire.core.enabled:false}"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.wire.core.port"/>
    <param name="value" value="${reprise.wire.core.port:61616}"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.wire.cores.enabled"/>
    <param name="value" value="${reprise.wire.cores.enabled:false}"/>
  </feature>
  <feature spec="system-property">
    <param name="system-property" value="reprise.wire.cores.port"/>
    <param name="value" value="${reprise.wire.cores.port:61617}"/>
  </feature>
</feature-group-spec>
