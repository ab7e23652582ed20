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

  <artifactId>gossip-testkit</artifactId>
  <name>Hearsay :: gossip-testkit</name>
  <description>Shared tools for testing ports and whole networks</description>
  <packaging>pom</packaging>

  <properties>
    <test.compiler>${test.optimizingCompiler}</test.compiler>
  </properties>

  <modules>
    <module>contracts</module>
    <module>memory</module>
    <module>simulator</module>
    <module>map</module>
    <module>lab</module>
    <module>browser</module>
    <module>examples</module>
    <module>containers</module>
  </modules>

  <profiles>
    <profile>
      <!-- Runs the benchmarks, which take a long time. See benchmarks/README.md. -->
      <id>benchmarks</id>
      <modules>
        <module>benchmarks</module>
      </modules>
    </profile>
  </profiles>
</project>
