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

  <artifactId>hearsay-architecture-rules</artifactId>
  <name>Hearsay :: architecture rules</name>
  <description>The ArchUnit rules that enforce the hexagon's boundaries in all modules</description>

  <properties>
    <!-- This module contains only tests. -->
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- The test classes run one after another, and share one import of all classes. -->
    <test.parallel>false</test.parallel>
  </properties>

  <dependencies>
    <dependency>
      <!-- The executable, along with all of its modules and libraries -->
      <groupId>dev.hearsay</groupId>
      <artifactId>hearsay</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- The fixtures that read the repository -->
      <groupId>dev.hearsay</groupId>
      <artifactId>hearsay</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- This module and the next two are not part of the executable. -->
      <groupId>dev.hearsay</groupId>
      <artifactId>adapter-websocket</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-testkit-contracts</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-testkit-containers-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- An optional dependency of the executable, which Maven does not pass on. -->
      <groupId>software.amazon.cryptools</groupId>
      <artifactId>AmazonCorrettoCryptoProvider</artifactId>
      <classifier>linux-x86_64</classifier>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- A build that stops before the package phase uses the classes of adapter-mvstore before H2 is relocated. -->
      <groupId>com.h2database</groupId>
      <artifactId>h2-mvstore</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit6</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- Maven puts target/classes on the class path, but this module has no main classes. -->
            <arg>-Xlint:-path</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
