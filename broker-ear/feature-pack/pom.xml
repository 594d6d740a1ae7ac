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

  <artifactId>reprise-galleon-pack</artifactId>
  <packaging>pom</packaging>
  <name>Reprise :: reprise-galleon-pack</name>
  <description>The Galleon feature pack, whose layers add the broker to a provisioned WildFly.</description>

  <build>
    <plugins>
      <plugin>
        <!-- src/main/galleon has the layout of a finished pack, so that this build needs neither Galleon nor WildFly's packs -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>feature-pack</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <property name="layout" value="${project.build.directory}/layout"/>
                <property name="pack" value="${project.build.directory}/${project.artifactId}.zip"/>
                <!-- Local time, as in broker-ear/pom.xml -->
                <loadresource property="entry.time">
                  <string value="${project.build.outputTimestamp}"/>
                  <filterchain>
                    <replaceregex pattern="(\d+)-(\d+)-(\d+).*" replace="\2/\3/\1 04:00 AM"/>
                  </filterchain>
                </loadresource>
                <delete dir="${layout}" file="${pack}"/>
                <copy todir="${layout}" encoding="UTF-8">
                  <fileset dir="src/main/galleon"/>
                  <filterset>
                    <filter token="project.version" value="${project.version}"/>
                    <filter token="version.wildfly" value="${version.wildfly}"/>
                    <filter token="version.mariadb.driver" value="${version.mariadb.driver}"/>
                  </filterset>
                </copy>
                <copy todir="${layout}/packages/reprise/content/bin">
                  <fileset dir="../cli/src/main/bin"/>
                </copy>
                <copy todir="${layout}/packages/reprise/content/docs/licenses/reprise">
                  <file file="../../LICENSE"/>
                  <fileset dir="../src/main/licenses"/>
                </copy>
                <zip destfile="${pack}" basedir="${layout}" modificationtime="${entry.time}"/>
                <attachartifact file="${pack}" type="zip"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
