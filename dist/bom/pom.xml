<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- This POM has no parent, so importing it manages only the versions listed here. They include gRPC and protobuf, because other
     libraries pull in older versions that do not work with Hearsay. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.hearsay</groupId>
  <artifactId>hearsay-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <name>Hearsay :: BOM</name>
  <description>Bill of materials for Hearsay's artifacts, gRPC, and protobuf</description>

  <properties>
    <protobuf.version>4.36.2</protobuf.version>
    <grpc.version>1.85.1</grpc.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>gossip-domain</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>gossip-proto</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>gossip-application</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>adapter-crypto-bc</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>adapter-grpc</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>adapter-socket</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>adapter-metrics</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>adapter-mvstore</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>adapter-pkcs11</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>gossip-testkit-contracts</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>gossip-testkit-simulator</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>gossip-testkit-examples</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>gossip-testkit-containers</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>gossip-testkit-containers-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>adapter-ledger</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>adapter-http</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>adapter-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>gossip-testkit-lab</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>hearsay-embed</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>hearsay-map</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>hearsay</artifactId>
        <version>${project.version}</version>
      </dependency>

      <!-- protobuf must come before gRPC, which pulls in an older version. -->
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-bom</artifactId>
        <version>${protobuf.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-bom</artifactId>
        <version>${grpc.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>
</project>
