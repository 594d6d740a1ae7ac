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

  <artifactId>reprise-test</artifactId>
  <name>Reprise :: reprise-test</name>
  <description>The test kit: gives JUnit 5 and Arquillian tests a broker and a database.</description>

  <dependencies>
    <dependency>
      <groupId>io.reprise.broker</groupId>
      <artifactId>broker-model</artifactId>
    </dependency>
    <dependency>
      <groupId>io.reprise.broker</groupId>
      <artifactId>reprise-database</artifactId>
    </dependency>
    <dependency>
      <groupId>org.mariadb.jdbc</groupId>
      <artifactId>mariadb-java-client</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse.parsson</groupId>
      <artifactId>parsson</artifactId>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>org.wildfly.arquillian</groupId>
      <artifactId>wildfly-arquillian-container-managed</artifactId>
    </dependency>
    <!-- Declared directly, because our dependency management does not apply in a user's build -->
    <dependency>
      <groupId>org.jboss.logging</groupId>
      <artifactId>jboss-logging</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jboss.arquillian.junit5</groupId>
      <artifactId>arquillian-junit5-container</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jboss.arquillian.protocol</groupId>
      <artifactId>arquillian-protocol-servlet-jakarta</artifactId>
    </dependency>
    <!-- For @RepriseTest. Optional, so that Arquillian tests do not get the engine's libraries -->
    <dependency>
      <groupId>io.reprise.broker</groupId>
      <artifactId>reprise-embedded</artifactId>
      <optional>true</optional>
    </dependency>
    <!-- The user's project chooses the versions of these -->
    <dependency>
      <groupId>jakarta.platform</groupId>
      <artifactId>jakarta.jakartaee-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- Only orders the build: the EAR is copied from its target folder -->
    <dependency>
      <groupId>io.reprise.broker</groupId>
      <artifactId>broker-ear</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <finalName>reprise-test</finalName>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- The kit runs the same scripts as an administrator -->
      <resource>
        <directory>../../broker-ear/src/main/server</directory>
        <targetPath>io/reprise/broker/it/server</targetPath>
      </resource>
    </resources>
    <plugins>
      <!-- The kit carries the EAR; see BrokerEar -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>ear</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.outputDirectory}/io/reprise/broker/it/suite</outputDirectory>
              <resources>
                <resource>
                  <directory>../../broker-ear/target</directory>
                  <includes>
                    <include>broker-ear.ear</include>
                  </includes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
