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

  <artifactId>gossip-testkit-contracts</artifactId>
  <name>Hearsay :: gossip-testkit-contracts</name>
  <description>Abstract contract tests for the ports of gossip-domain</description>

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
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>compile</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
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
                  <message>Contract tests may depend on gossip-domain, pki, JUnit and AssertJ only.</message>
                  <searchTransitive>false</searchTransitive>
                  <excludes>
                    <exclude>*:*:*:*:compile</exclude>
                    <exclude>*:*:*:*:runtime</exclude>
                    <exclude>*:*:*:*:provided</exclude>
                  </excludes>
                  <includes>
                    <include>org.jspecify:jspecify</include>
                    <include>dev.hearsay:gossip-domain</include>
                    <include>dev.hearsay:gossip-pki</include>
                    <include>org.junit.jupiter:junit-jupiter-api</include>
                    <include>org.assertj:assertj-core</include>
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
