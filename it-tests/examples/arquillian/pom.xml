<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <!-- Brings the Jakarta EE API, JUnit, the test kit, WildFly and the profile "dev" -->
  <parent>
    <groupId>io.reprise.broker</groupId>
    <artifactId>reprise-application-parent</artifactId>
    <version>2.0.0</version>
    <relativePath/>
  </parent>

  <groupId>com.example</groupId>
  <artifactId>orders-arquillian</artifactId>
  <version>1.0-SNAPSHOT</version>
  <packaging>war</packaging>

  <properties>
    <!-- "mvn -Pdev" takes its queues, datasource and tables from this test's annotations -->
    <reprise.dev.test>com.example.billing.BillingIT</reprise.dev.test>
  </properties>
</project>
