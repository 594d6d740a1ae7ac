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

  <artifactId>reprise-cli</artifactId>
  <name>Reprise :: reprise-cli</name>
  <description>The reprise command, a client of the HTTP API, as one executable jar.</description>

  <properties>
    <executable.content>${project.build.directory}/executable</executable.content>
    <!-- These tests log nothing, and this module has no FailureLogs that would show a file -->
    <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
  </properties>

  <dependencies>
    <!-- These are unpacked into the jar -->
    <dependency>
      <groupId>io.reprise.broker</groupId>
      <artifactId>broker-model</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>commons-io</groupId>
      <artifactId>commons-io</artifactId>
      <version>${version.commons-io}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.smallrye</groupId>
      <artifactId>jandex</artifactId>
      <version>${version.jandex}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.jboss</groupId>
      <artifactId>jboss-dmr</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <version>${version.picocli}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.eclipse.parsson</groupId>
      <artifactId>parsson</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.httpcomponents.client5</groupId>
      <artifactId>httpclient5</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <version>${version.slf4j}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.reprise.broker</groupId>
      <artifactId>broker-model</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <!-- That jar sets its defaults -->
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>reprise-cli</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>prepare-package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <delete dir="${executable.content}"/>
                <delete dir="${project.build.directory}/libraries"/>
                <copy todir="${executable.content}" preservelastmodified="true">
                  <fileset dir="${project.build.outputDirectory}"/>
                </copy>
                <macrodef name="library">
                  <attribute name="group"/>
                  <attribute name="name"/>
                  <sequential>
                    <unzip src="${@{group}:@{name}:jar}" dest="${executable.content}">
                      <patternset excludes="META-INF/MANIFEST.MF META-INF/DEPENDENCIES **/module-info.class"/>
                      <firstmatchmapper>
                        <regexpmapper from="^META-INF/((LICENSE|NOTICE).*)" to="META-INF/licenses/@{name}/\1"/>
                        <identitymapper/>
                      </firstmatchmapper>
                    </unzip>
                    <!-- For the archive's bill of materials -->
                    <copy file="${@{group}:@{name}:jar}" todir="${project.build.directory}/libraries"/>
                  </sequential>
                </macrodef>
                <library group="io.reprise.broker" name="broker-model"/>
                <library group="commons-io" name="commons-io"/>
                <library group="io.smallrye" name="jandex"/>
                <library group="org.jboss" name="jboss-dmr"/>
                <library group="org.jboss.logging" name="jboss-logging"/>
                <library group="info.picocli" name="picocli"/>
                <library group="org.eclipse.parsson" name="parsson"/>
                <library group="jakarta.json" name="jakarta.json-api"/>
                <library group="org.apache.httpcomponents.client5" name="httpclient5"/>
                <library group="org.apache.httpcomponents.core5" name="httpcore5"/>
                <library group="org.apache.httpcomponents.core5" name="httpcore5-h2"/>
                <library group="org.slf4j" name="slf4j-api"/>
                <library group="org.slf4j" name="slf4j-nop"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <classesDirectory>${executable.content}</classesDirectory>
          <!-- The unpacked files have fixed dates, so an outdated jar could pass for current -->
          <forceCreation>true</forceCreation>
          <archive>
            <addMavenDescriptor>false</addMavenDescriptor>
            <manifest>
              <mainClass>io.reprise.broker.cli.Reprise</mainClass>
            </manifest>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
