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

  <artifactId>gossip-testkit-containers</artifactId>
  <name>Hearsay :: gossip-testkit-containers</name>
  <description>Networks of nodes in containers, for integration tests, including the Hearsay build that the nodes run</description>

  <properties>
    <module.name>gossip.testkit.containers</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-testkit-containers-core</artifactId>
    </dependency>
    <dependency>
      <!-- Ensures that Hearsay is packaged before it is bundled. -->
      <groupId>dev.hearsay</groupId>
      <artifactId>hearsay</artifactId>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>

    <!-- Maven selects the version of a library that is nearest to the user's project. Listing the following libraries here
         makes them win over the older versions that fabric-gateway pulls in indirectly. Its direct dependencies tie with
         these, so that all Bouncy Castle JARs come from whichever artifact the project lists first. -->
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-netty-shaded</artifactId>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcprov-jdk18on</artifactId>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <!-- The JARs are resources rather than dependencies, so no build tool can replace them with other versions. -->
        <directory>${project.basedir}/../../bootstrap/target</directory>
        <includes>
          <include>hearsay.jar</include>
          <include>lib/*.jar</include>
        </includes>
        <targetPath>META-INF/hearsay</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
        <configuration>
          <excludeResources>true</excludeResources>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
