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

  <artifactId>reprise-archetype</artifactId>
  <!-- A plain jar, because the goals of the packaging maven-archetype are not marked as thread-safe, and this build is parallel -->
  <name>Reprise :: reprise-archetype</name>
  <description>Generates an application with a bean, a sender, an Arquillian suite and a development mode.</description>

  <dependencies>
    <!-- Lets "-pl it-tests/archetype -am" build all that a generated project needs -->
    <dependency>
      <groupId>io.reprise.broker</groupId>
      <artifactId>reprise-application-parent</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>reprise-archetype</finalName>
    <plugins>
      <plugin>
        <!-- The templates are the Arquillian example without its package com.example.shop -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>templates</id>
            <phase>process-resources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <property name="templates" value="${project.build.outputDirectory}/archetype-resources"/>
                <delete dir="${templates}"/>
                <copy todir="${templates}">
                  <fileset dir="../examples/arquillian" includes="pom.xml README.md src/*/java/com/example/billing/* src/test/resources/billing.*"/>
                  <filtermapper>
                    <replaceregex pattern="com.example.billing." replace=""/>
                  </filtermapper>
                </copy>
                <!-- Velocity copies what stands between #[[ and ]]# unchanged, so the example may contain any $ and # -->
                <replaceregexp match="\A(.*)\z" replace="#[[\1]]#" flags="s" encoding="UTF-8">
                  <fileset dir="${templates}"/>
                </replaceregexp>
                <replace dir="${templates}" encoding="UTF-8">
                  <replacefilter token="com.example.billing" value="]]#$package#[["/>
                  <replacefilter token="com.example" value="]]#$groupId#[["/>
                  <replacefilter token="orders-arquillian" value="]]#$artifactId#[["/>
                  <replacefilter token="&gt;1.0-SNAPSHOT" value="&gt;]]#$version#[["/>
                </replace>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
