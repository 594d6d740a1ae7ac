<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.reprise.broker</groupId>
    <artifactId>reprise</artifactId>
    <version>2.0.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>reprise-launcher</artifactId>
  <name>Reprise :: reprise-launcher</name>
  <description>Starts a database, a server and the broker, and runs the demonstration. The profile "run" of it-tests calls it.</description>

  <dependencies>
    <dependency>
      <groupId>io.reprise.broker</groupId>
      <artifactId>reprise-test</artifactId>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>compile</scope>
    </dependency>
    <!-- The launcher loads the demonstration's classes to deploy them -->
    <dependency>
      <groupId>jakarta.platform</groupId>
      <artifactId>jakarta.jakartaee-api</artifactId>
      <scope>compile</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>reprise-launcher</finalName>
  </build>
</project>
