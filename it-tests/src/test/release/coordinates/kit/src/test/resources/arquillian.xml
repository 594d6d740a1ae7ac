<?xml version="1.0" encoding="UTF-8"?>
<arquillian xmlns="http://jboss.org/schema/arquillian">
  <defaultProtocol type="Servlet 5.0"/>
  <container qualifier="wildfly" default="true">
    <configuration>
      <property name="jbossHome">${wildfly.home}</property>
      <!-- The distribution is that of the main build, so the server works in a copy of its configuration -->
      <property name="setupCleanServerBaseDir">true</property>
      <property name="cleanServerBaseDir">${basedir}/target/server</property>
      <!-- Reprise needs the messaging subsystem -->
      <property name="serverConfig">standalone-full.xml</property>
      <property name="javaVmArguments">-Xms512m -Xmx1g -XX:MetaspaceSize=256m ${reprise.test.javaOptions:-XX:+UseSerialGC}</property>
      <property name="jbossArguments">-Djboss.socket.binding.port-offset=${wildfly.port.offset:0}</property>
      <property name="managementPort">${wildfly.management.port:9990}</property>
      <property name="startupTimeoutInSeconds">120</property>
    </configuration>
  </container>
</arquillian>
