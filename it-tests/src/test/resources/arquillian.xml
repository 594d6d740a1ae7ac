<?xml version="1.0" encoding="UTF-8"?>
<arquillian xmlns="http://jboss.org/schema/arquillian"
            xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
            xsi:schemaLocation="http://jboss.org/schema/arquillian http://jboss.org/schema/arquillian/arquillian_1_0.xsd">
  <defaultProtocol type="Servlet 5.0"/>
  <group qualifier="servers" default="true">
    <container qualifier="wildfly" default="true">
      <configuration>
        <property name="jbossHome">${reprise.wildfly.home}</property>
        <!-- ManagedServerSession chooses the directory and the ports for each run -->
        <property name="modulePath">${reprise.wildfly.home}/modules:${reprise.suite.base}/modules</property>
        <property name="serverConfig">standalone-full.xml</property>
        <property name="jbossArguments">-P=${reprise.suite.base}/configuration/reprise.properties -Djboss.server.base.dir=${reprise.suite.base} -Djboss.http.port=${reprise.suite.http.port} -Djboss.management.http.port=${reprise.suite.management.port}</property>
        <property name="javaVmArguments">-Xms512m -Xmx1g -XX:MetaspaceSize=256m ${test.server.jit.args} ${coverage.agent:} -Djava.net.preferIPv4Stack=true</property>
        <property name="managementPort">${reprise.suite.management.port}</property>
        <property name="outputToConsole">false</property>
        <property name="startupTimeoutInSeconds">120</property>
      </configuration>
    </container>
    <!-- A stock standalone-full.xml, which ShippedServer prepares and the tests start -->
    <container qualifier="shipped" mode="manual">
      <configuration>
        <property name="jbossHome">${reprise.wildfly.home}</property>
        <property name="serverConfig">standalone-full.xml</property>
        <!-- WildFly needs more service threads than there are applications, or its boot can deadlock (WILDFLY.md 54) -->
        <property name="jbossArguments">-Dorg.jboss.server.bootstrap.maxThreads=16 -Djboss.msc.max.container.threads=16 -Djboss.server.base.dir=${reprise.shipped.home}/standalone -Djboss.socket.binding.port-offset=${reprise.shipped.offset}</property>
        <property name="javaVmArguments">-Xms512m -Xmx1g -XX:MetaspaceSize=256m ${test.server.jit.args} ${coverage.agent:} -Djava.net.preferIPv4Stack=true</property>
        <property name="managementPort">${reprise.shipped.management.port}</property>
        <property name="outputToConsole">false</property>
        <property name="startupTimeoutInSeconds">120</property>
      </configuration>
    </container>
  </group>
</arquillian>
