<?xml version="1.0" encoding="UTF-8"?>
<tasks xmlns="urn:wildfly:wildfly-feature-pack-tasks:3.2">
  <!-- Follows WildFly's default, inside the condition that lets the environment come first -->
  <append-file target="bin/standalone.conf" match="^ +JBOSS_JAVA_SIZING=.*">
    <line>JBOSS_JAVA_SIZING="$JBOSS_JAVA_SIZING -Xmx1g"</line>
  </append-file>
</tasks>
