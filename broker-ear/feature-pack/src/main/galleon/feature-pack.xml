<?xml version="1.0" encoding="UTF-8"?>
<!-- TLS for JGroups has the stability level "community" -->
<feature-pack xmlns="urn:jboss:galleon:feature-pack:4.0" location="io.reprise.broker:reprise-galleon-pack:@project.version@"
              config-stability-level="community" package-stability-level="community">
  <dependencies>
    <dependency location="org.wildfly:wildfly-galleon-pack:@version.wildfly@">
      <default-configs inherit="false"/>
      <packages inherit="false"/>
    </dependency>
  </dependencies>
</feature-pack>
