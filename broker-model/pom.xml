<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.reprise.broker</groupId>
    <artifactId>reprise</artifactId>
    <version>2.0.0</version>
  </parent>

  <artifactId>broker-model</artifactId>
  <packaging>jar</packaging>
  <name>Reprise :: broker-model</name>
  <description>The domain words, the JPA entities and the seam between engine, adapter and web.</description>

  <dependencies>
    <dependency>
      <groupId>jakarta.platform</groupId>
      <artifactId>jakarta.jakartaee-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- Resolves the expressions in definitions files. WildFly provides it -->
    <dependency>
      <groupId>org.jboss</groupId>
      <artifactId>jboss-dmr</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>broker-model</finalName>
    <plugins>
      <plugin>
        <!-- Records the version and commit for BuildInfo. Neither Git nor a checkout is required. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>build-info</id>
            <phase>process-resources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <property file="src/main/build/commit.properties"/>
                <!-- The explicit folder keeps Git from answering for a repository that merely contains these sources -->
                <exec executable="git" outputproperty="commit.checkout" errorproperty="commit.error" resultproperty="commit.status" failifexecutionfails="false">
                  <arg value="--git-dir=${project.basedir}/../.git"/>
                  <arg line="rev-parse HEAD"/>
                </exec>
                <!-- A checkout and its git archive must give the same file -->
                <condition property="commit.source" value="${commit.archived}" else="${commit.checkout}">
                  <matches string="${commit.archived}" pattern="^[0-9a-f]+$"/>
                </condition>
                <echo file="${project.build.directory}/build-info/build.properties">version=${project.version}
commit.given=${reprise.commit}
commit.checkout=${commit.source}
</echo>
                <!-- Rewriting an unchanged file would rebuild every module -->
                <copy todir="${project.build.outputDirectory}/io/reprise/broker/model/build" overwrite="true">
                  <fileset dir="${project.build.directory}/build-info">
                    <different targetdir="${project.build.outputDirectory}/io/reprise/broker/model/build"/>
                  </fileset>
                </copy>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- Test support for the other modules: documentation checks, random seeds and polling -->
            <id>documentation-tests</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <includes>
                <include>io/reprise/broker/model/documentation/**</include>
                <include>io/reprise/broker/model/testing/**</include>
                <include>META-INF/services/**</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
