<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.hearsay</groupId>
    <artifactId>hearsay-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>gossip-application</artifactId>
  <name>Hearsay :: gossip-application</name>
  <description>Supplies the gossip service, the peer and recording as one dependency</description>

  <properties>
    <module.name>gossip.application</module.name>
    <maven.javadoc.skip>true</maven.javadoc.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-service</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>peer-application</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>adapter-recording</artifactId>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <!-- This also creates target/classes, which is on the class path of other modules. -->
        <directory>.</directory>
        <includes>
          <include>README.md</include>
        </includes>
        <targetPath>META-INF</targetPath>
      </resource>
      <resource>
        <directory>${license.directory}</directory>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <!-- The module declaration can be compiled only after the modules that it requires have been packaged.
             IDEs package nothing, so the declaration is outside the source directory that they compile. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <?m2e ignore?>
            <id>module-declaration</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>compile</goal>
            </goals>
            <configuration>
              <!-- Maven may run on JDK 17, whose jar tool cannot package a newer module declaration. -->
              <release>17</release>
              <compileSourceRoots>
                <root>${project.basedir}/src/modules</root>
              </compileSourceRoots>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
