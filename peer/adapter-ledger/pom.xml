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

  <artifactId>adapter-ledger</artifactId>
  <name>Hearsay :: adapter-ledger</name>
  <description>File-based storage for ledgers and configuration blocks</description>

  <properties>
    <module.name>adapter.ledger</module.name>
    <!-- Tests capture the output of shared loggers. -->
    <test.parallel>false</test.parallel>
    <test.options>-Dlogback.configurationFile=src/test/logback.xml</test.options>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-domain</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-platform</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-application</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>adapter-disk</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>peer-application</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-proto</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-pki</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>adapter-crypto-bc</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-testkit-contracts</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- Shares the test fixtures with other modules. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>fixtures</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <includes>
                <include>dev/hearsay/fixtures/**</include>
                <include>META-INF/LICENSE</include>
              </includes>
              <!-- The reactor needs this jar even when tests are skipped. -->
              <skip>false</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
