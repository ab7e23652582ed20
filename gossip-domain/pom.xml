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
  </parent>

  <artifactId>gossip-domain</artifactId>
  <name>Hearsay :: gossip-domain</name>
  <description>The protocol logic in pure Java, with no clock, random number source, or threads of its own</description>

  <properties>
    <module.name>gossip.domain</module.name>
    <!-- The classes that .ci/mutate mutates, and the percentage of mutants that the tests must kill. -->
    <mutation.classes>dev.hearsay.domain.*</mutation.classes>
    <mutation.threshold>85</mutation.threshold>
  </properties>

  <build>
    <plugins>
      <plugin>
        <!-- Mutation testing. Not bound to a phase: only .ci/mutate runs it. -->
        <groupId>org.pitest</groupId>
        <artifactId>pitest-maven</artifactId>
        <configuration>
          <targetClasses>${mutation.classes}</targetClasses>
          <targetTests>dev.hearsay.domain.*Test</targetTests>
          <!-- Slow tests would be rerun for hundreds of mutants. -->
          <excludedGroups>slow</excludedGroups>
          <!-- Unlike PIT's implicit set, this one removes conditions instead of negating them, which is harder to detect. -->
          <mutators>DEFAULTS</mutators>
          <!-- Without a threshold, a run that finds no tests succeeds. -->
          <mutationThreshold>${mutation.threshold}</mutationThreshold>
          <outputFormats>HTML,XML</outputFormats>
          <!-- PIT starts many short-lived JVMs. The heap limit stops mutants that allocate without limit. It must
               leave room for the tests with large blocks, or PIT counts every mutant that they cover as killed. -->
          <parseSurefireArgLine>false</parseSurefireArgLine>
          <jvmArgs>
            <arg>-Xmx768m</arg>
            <arg>-XX:+UseSerialGC</arg>
            <arg>${test.compiler}</arg>
          </jvmArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>allowed-dependencies</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <bannedDependencies>
                  <message>The domain may depend only on the JDK and the JSpecify annotations.</message>
                  <searchTransitive>false</searchTransitive>
                  <excludes>
                    <exclude>*:*:*:*:compile</exclude>
                    <exclude>*:*:*:*:runtime</exclude>
                    <exclude>*:*:*:*:provided</exclude>
                  </excludes>
                  <includes>
                    <include>org.jspecify:jspecify</include>
                  </includes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
