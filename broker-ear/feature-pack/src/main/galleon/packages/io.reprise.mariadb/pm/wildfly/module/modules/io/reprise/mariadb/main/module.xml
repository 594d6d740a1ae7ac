<?xml version="1.0" encoding="UTF-8"?>
<!-- Not org.mariadb.jdbc, which WildFly's datasources feature pack may install in another version -->
<module xmlns="urn:jboss:module:1.9" name="io.reprise.mariadb">
  <resources>
    <artifact name="${org.mariadb.jdbc:mariadb-java-client}"/>
  </resources>
  <dependencies>
    <module name="java.se"/>
    <module name="jdk.net"/>
  </dependencies>
</module>
