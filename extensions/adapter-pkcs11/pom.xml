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

  <artifactId>adapter-pkcs11</artifactId>
  <name>Hearsay :: adapter-pkcs11</name>
  <description>Support for private keys stored in an HSM</description>

  <properties>
    <module.name>adapter.pkcs11</module.name>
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
      <artifactId>gossip-proto</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-pki</artifactId>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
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

  <build>
    <plugins>
      <plugin>
        <!-- Shares the HSM fixture with other modules. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>softhsm</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <includes>
                <include>**/*SoftHsm*</include>
                <include>META-INF/LICENSE</include>
              </includes>
              <!-- The reactor needs this JAR even when tests are skipped, in which case it is empty. -->
              <skip>false</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
