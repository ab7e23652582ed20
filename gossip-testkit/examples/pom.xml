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

  <artifactId>gossip-testkit-examples</artifactId>
  <name>Hearsay :: gossip-testkit-examples</name>
  <description>An example crypto adapter and an example dissemination strategy</description>

  <properties>
    <module.name>gossip.testkit.examples</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-domain</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-pki</artifactId>
    </dependency>
    <dependency>
      <groupId>org.snakeyaml</groupId>
      <artifactId>snakeyaml-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-testkit-contracts</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-proto</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Generates keys and certificates. -->
      <groupId>dev.hearsay</groupId>
      <artifactId>adapter-crypto-bc</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>adapter-ledger</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Shared test fixtures -->
      <groupId>dev.hearsay</groupId>
      <artifactId>adapter-ledger</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
