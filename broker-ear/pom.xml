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

  <artifactId>broker-ear</artifactId>
  <packaging>ear</packaging>
  <name>Reprise :: broker-ear</name>
  <description>The EAR, a zip of the server scripts and the command line, and the distribution with both.</description>

  <dependencies>
    <dependency>
      <groupId>io.reprise.broker</groupId>
      <artifactId>broker-model</artifactId>
    </dependency>
    <dependency>
      <groupId>io.reprise.broker</groupId>
      <artifactId>broker-ejb</artifactId>
      <version>${project.version}</version>
      <type>ejb</type>
    </dependency>
    <dependency>
      <groupId>io.reprise.broker</groupId>
      <artifactId>broker-rar</artifactId>
      <version>${project.version}</version>
      <type>rar</type>
    </dependency>
    <dependency>
      <groupId>io.reprise.broker</groupId>
      <artifactId>broker-web</artifactId>
      <version>${project.version}</version>
      <type>war</type>
    </dependency>
    <!-- For the zip files; the scope keeps them out of the EAR -->
    <dependency>
      <groupId>io.reprise.broker</groupId>
      <artifactId>reprise-cli</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.mariadb.jdbc</groupId>
      <artifactId>mariadb-java-client</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>broker-ear</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-ear-plugin</artifactId>
        <configuration>
          <version>10</version>
          <applicationName>broker-ear</applicationName>
          <displayName>Reprise</displayName>
          <defaultLibBundleDir>lib</defaultLibBundleDir>
          <initializeInOrder>true</initializeInOrder>
          <!-- Every module sees lib anyway, and rewriting a module's manifest would record the time zone -->
          <skipClassPathModification>true</skipClassPathModification>
          <!-- The adapter's name in the server is broker-ear.ear#broker-rar.rar: no versions in these names (WILDFLY.md 21) -->
          <modules>
            <!-- Modules stop in reverse order. The engine and its datasource must outlive the adapter. -->
            <ejbModule>
              <groupId>io.reprise.broker</groupId>
              <artifactId>broker-ejb</artifactId>
              <bundleFileName>broker-ejb.jar</bundleFileName>
            </ejbModule>
            <rarModule>
              <groupId>io.reprise.broker</groupId>
              <artifactId>broker-rar</artifactId>
              <bundleFileName>broker-rar.rar</bundleFileName>
            </rarModule>
            <webModule>
              <groupId>io.reprise.broker</groupId>
              <artifactId>broker-web</artifactId>
              <bundleFileName>broker-web.war</bundleFileName>
              <contextRoot>/reprise</contextRoot>
            </webModule>
          </modules>
        </configuration>
      </plugin>
      <plugin>
        <!-- The administrator's scripts, for a running server and, in offline/, for one that is stopped; then the archive -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- The EAR plugin normalises the permissions of every file but this one -->
            <id>descriptor-permissions</id>
            <phase>prepare-package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <chmod dir="${project.build.directory}" includes="application.xml broker-ear/META-INF/application.xml" perm="644"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>distribution</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <!-- Zip entries hold local time. Ant reads this form as local time too, so the time zone has no effect -->
                <loadresource property="entry.time">
                  <string value="${project.build.outputTimestamp}"/>
                  <filterchain>
                    <replaceregex pattern="(\d+)-(\d+)-(\d+).*" replace="\2/\3/\1 04:00 AM"/>
                  </filterchain>
                </loadresource>
                <delete>
                  <fileset dir="${project.build.directory}" includes="reprise-*.zip*"/>
                </delete>
                <copy todir="${project.build.directory}/server">
                  <fileset dir="src/main/server"/>
                </copy>
                <macrodef name="offline">
                  <attribute name="script"/>
                  <sequential>
                    <concat destfile="${project.build.directory}/server/offline/@{script}" fixlastline="true">
                      <header>embed-server --server-config=${reprise.server.config:standalone-full.xml}&#10;</header>
                      <fileset file="src/main/server/@{script}"/>
                      <footer>stop-embedded-server&#10;</footer>
                    </concat>
                  </sequential>
                </macrodef>
                <offline script="reprise-setup.cli"/>
                <offline script="reprise-undo.cli"/>
                <offline script="reprise-bearer.cli"/>
                <offline script="reprise-bearer-undo.cli"/>
                <offline script="reprise-cluster.cli"/>
                <offline script="reprise-cluster-undo.cli"/>
                <copy file="${io.reprise.broker:reprise-cli:jar}" tofile="${project.build.directory}/server/reprise-cli.jar"/>
                <copy todir="${project.build.directory}/server">
                  <fileset dir="cli/src/main/bin"/>
                </copy>
                <chmod file="${project.build.directory}/server/reprise" perm="755"/>
                <zip destfile="${project.build.directory}/reprise-server.zip" modificationtime="${entry.time}">
                  <fileset dir="${project.build.directory}/server" excludes="reprise"/>
                  <zipfileset file="cli/src/main/bin/reprise" filemode="755"/>
                </zip>

                <property name="top" value="reprise-${project.version}"/>
                <property name="notices.folder" value="${project.build.directory}/licenses"/>
                <property name="libraries" value="${project.build.directory}/libraries"/>
                <delete dir="${libraries}"/>
                <unzip dest="${libraries}">
                  <file file="${project.build.directory}/broker-ear.ear"/>
                  <file file="${io.reprise.broker:broker-rar:rar}"/>
                  <file file="${io.reprise.broker:broker-web:war}"/>
                  <patternset includes="**/*.jar" excludes="**/*broker-*"/>
                  <flattenmapper/>
                </unzip>
                <!-- The libraries that carry their own licence or notice; ArchiveIT finds any that is missing -->
                <macrodef name="notices">
                  <attribute name="of"/>
                  <sequential>
                    <unzip dest="${notices.folder}/@{of}">
                      <fileset dir="${libraries}" includes="*@{of}-*.jar"/>
                      <patternset includes="META-INF/LICENSE* META-INF/NOTICE* META-INF/resources/webjars/*/*/LICENSE"/>
                      <flattenmapper/>
                    </unzip>
                  </sequential>
                </macrodef>
                <notices of="artemis-commons"/>
                <notices of="artemis-core-client"/>
                <notices of="caffeine"/>
                <notices of="flyway-core"/>
                <notices of="preact"/>
                <notices of="prometheus-metrics"/>
                <notices of="protonj2"/>
                <notices of="qpid-jms-client"/>
                <notices of="uplot"/>
                <unzip src="${io.reprise.broker:reprise-cli:jar}" dest="${notices.folder}">
                  <patternset includes="META-INF/licenses/*/*"/>
                  <cutdirsmapper dirs="2"/>
                </unzip>
                <copy file="${org.mariadb.jdbc:mariadb-java-client:jar}" tofile="${project.build.directory}/lib/mariadb-java-client.jar"/>
                <copy todir="${libraries}">
                  <fileset dir="cli/target/libraries" excludes="broker-*"/>
                  <file file="${org.mariadb.jdbc:mariadb-java-client:jar}"/>
                </copy>
                <java sourcefile="${project.basedir}/src/main/build/BillOfMaterials.java" fork="true" failonerror="true">
                  <jvmarg value="-XX:TieredStopAtLevel=1"/>
                  <arg file="${libraries}"/>
                  <arg file="src/main/licenses/THIRD-PARTY.txt"/>
                  <arg value="${project.version}"/>
                  <arg file="${project.build.directory}/reprise.cdx.json"/>
                </java>
                <!-- Links into the source tree must lead to the archive's copies; ArchiveIT finds any that is dead -->
                <property name="manual" value="${project.build.directory}/manual"/>
                <property name="demonstration.data" value="it-tests/launcher/src/main/resources/io/reprise/broker/it/demo/README.md"/>
                <property name="semp.defaults" value="broker-model/src/main/resources/io/reprise/broker/model/settings/semp-defaults.properties"/>
                <delete dir="${manual}"/>
                <copy todir="${manual}">
                  <fileset dir=".." includes="LICENSE *.md docs/**"/>
                  <fileset dir="../it-tests" includes="examples/**" excludes="**/target/**"/>
                </copy>
                <copy file="../${demonstration.data}" tofile="${manual}/docs/demonstration-data.md"/>
                <copy file="../${semp.defaults}" todir="${manual}/docs/reference"/>
                <replace dir="${manual}" includes="**/*.md" encoding="UTF-8">
                  <replacefilter token="../${demonstration.data}" value="../docs/demonstration-data.md"/>
                  <replacefilter token="../${semp.defaults}" value="../docs/reference/semp-defaults.properties"/>
                  <replacefilter token="../broker-ear/src/main/monitoring" value="../monitoring"/>
                  <replacefilter token="../it-tests/examples" value="../examples"/>
                  <replacefilter token="../../../docs/" value="../../docs/"/>
                </replace>
                <zip destfile="${project.build.directory}/${top}.zip" level="1" encoding="UTF-8" modificationtime="${entry.time}">
                  <zipfileset dir="${project.build.directory}/server" prefix="${top}" excludes="reprise"/>
                  <zipfileset file="cli/src/main/bin/reprise" prefix="${top}" filemode="755"/>
                  <zipfileset dir="${project.build.directory}" prefix="${top}" includes="broker-ear.ear reprise.cdx.json lib/* licenses/**"/>
                  <zipfileset dir="src/main" prefix="${top}" includes="monitoring/** licenses/*"/>
                  <zipfileset dir="${manual}" prefix="${top}"/>
                  <zipfileset file="${project.basedir}/../LICENSE" fullpath="${top}/licenses/Apache-2.0.txt"/>
                </zip>
                <checksum file="${project.build.directory}/${top}.zip" algorithm="SHA-256" fileext=".sha256" pattern="{0}  {1}"/>
                <attachartifact file="${project.build.directory}/${top}.zip" classifier="distribution" type="zip"/>
                <attachartifact file="${project.build.directory}/${top}.zip.sha256" classifier="distribution" type="zip.sha256"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
