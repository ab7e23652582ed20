<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.hearsay</groupId>
    <artifactId>gossip-testkit</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>gossip-testkit-simulator</artifactId>
  <name>Hearsay :: gossip-testkit-simulator</name>
  <description>A network simulator that uses virtual time and is reproducible from a seed</description>

  <properties>
    <module.name>gossip.testkit.simulator</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-domain</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-application</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>peer-application</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-testkit-memory</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-testkit-contracts</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>adapter-recording</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>adapter-ledger</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-proto</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- The transport in which tests plant bugs for the contract to find. -->
      <groupId>dev.hearsay</groupId>
      <artifactId>adapter-socket</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Runs the contract tests against broken adapters to verify that they fail. -->
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Fixtures for in-memory transports and keyless blocks -->
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-testkit-memory</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- The fixture that runs nodes on their own threads -->
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-application</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- The child process fixture -->
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-pki</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
