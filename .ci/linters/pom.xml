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

  <artifactId>hearsay-linters</artifactId>
  <name>Hearsay :: linters</name>
  <description>Runs Error Prone and NullAway on the sources of all modules</description>
  <packaging>pom</packaging>

  <properties>
    <nullaway.version>0.14.4</nullaway.version>
    <!-- No other artifact depends on this module. -->
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <linters.launcher>${jdk.launcher}</linters.launcher>
  </properties>

  <!-- Everything that the sources are compiled against. The linters run alongside the system tests. -->
  <dependencies>
    <dependency>
      <!-- The executable, along with all of its modules and libraries. -->
      <groupId>dev.hearsay</groupId>
      <artifactId>hearsay</artifactId>
    </dependency>
    <dependency>
      <!-- Fixtures that configure and run a node -->
      <groupId>dev.hearsay</groupId>
      <artifactId>hearsay</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-testkit-contracts</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-testkit-containers-core</artifactId>
    </dependency>
    <dependency>
      <!-- The test CA and the child process fixture -->
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-pki</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <!-- Shared test fixtures -->
      <groupId>dev.hearsay</groupId>
      <artifactId>adapter-ledger</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <!-- Fixtures for in-memory transports and keyless blocks -->
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-testkit-memory</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <!-- The fixture that runs nodes on their own threads -->
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-application</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <!-- Browser fixture for tests -->
      <groupId>dev.hearsay</groupId>
      <artifactId>hearsay-map</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>adapter-websocket</artifactId>
    </dependency>
    <dependency>
      <groupId>com.h2database</groupId>
      <artifactId>h2-mvstore</artifactId>
    </dependency>
    <dependency>
      <!-- HSM fixture for tests -->
      <groupId>dev.hearsay</groupId>
      <artifactId>adapter-pkcs11</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-tooling</artifactId>
      <version>${teavm.version}</version>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-extension-spi</artifactId>
      <version>${teavm.version}</version>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-jso-impl</artifactId>
      <version>${teavm.version}</version>
    </dependency>
    <dependency>
      <groupId>software.amazon.cryptools</groupId>
      <artifactId>AmazonCorrettoCryptoProvider</artifactId>
      <classifier>linux-x86_64</classifier>
    </dependency>
    <dependency>
      <groupId>org.hyperledger.fabric</groupId>
      <artifactId>fabric-protos</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hyperledger.fabric</groupId>
      <artifactId>fabric-gateway</artifactId>
      <version>${fabric-gateway.version}</version>
      <exclusions>
        <!-- Hearsay's own versions of this artifact's libraries are used instead. -->
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
    </dependency>
    <dependency>
      <groupId>org.testcontainers</groupId>
      <artifactId>testcontainers-junit-jupiter</artifactId>
      <version>${testcontainers.version}</version>
    </dependency>
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-context</artifactId>
      <version>${spring.version}</version>
    </dependency>
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-test</artifactId>
      <version>${spring.version}</version>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit6</artifactId>
    </dependency>
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer-junit</artifactId>
      <version>${jazzer.version}</version>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
      <version>${jmh.version}</version>
    </dependency>
    <dependency>
      <!-- The fake orderer -->
      <groupId>dev.hearsay</groupId>
      <artifactId>adapter-grpc</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>class-path</id>
            <phase>verify</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <outputProperty>linters.classpath</outputProperty>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>lint</id>
            <phase>verify</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${source.checks.skip}</skip>
              <executable>${linters.launcher}</executable>
              <includeProjectDependencies>false</includeProjectDependencies>
              <includePluginDependencies>true</includePluginDependencies>
              <arguments>
                <!-- The linters run long enough for the optimizing compiler, but not for all of its inlining. -->
                <argument>-XX:FreqInlineSize=80</argument>
                <argument>-XX:InlineSmallCode=800</argument>
                <argument>-XX:MaxInlineLevel=9</argument>
                <argument>-XX:+UseSerialGC</argument>
                <argument>-Xmn800m</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</argument>
                <argument>--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</argument>
                <argument>--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</argument>
                <argument>-classpath</argument>
                <classpath/>
                <argument>${project.basedir}/Linters.java</argument>
                <argument>${project.basedir}/../..</argument>
                <argument>${linters.classpath}</argument>
                <!-- Findings are reported as warnings, because the first error would hide all later ones. Any
                     warning still fails the build. -->
                <argument>ErrorProne -XepAllErrorsAsWarnings -Xep:NullAway:WARN -Xep:DefaultLocale:WARN -XepOpt:NullAway:AnnotatedPackages=dev.hearsay,detector -XepOpt:NullAway:JSpecifyMode=true -XepOpt:NullAway:HandleTestAssertionLibraries=true -XepOpt:NullAway:ExcludedFieldAnnotations=org.junit.jupiter.api.io.TempDir -XepOpt:NullAway:CustomInitializerAnnotations=org.openjdk.jmh.annotations.Setup</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
        <dependencies>
          <dependency>
            <groupId>com.google.errorprone</groupId>
            <artifactId>error_prone_core</artifactId>
            <version>${error-prone.version}</version>
          </dependency>
          <dependency>
            <groupId>com.uber.nullaway</groupId>
            <artifactId>nullaway</artifactId>
            <version>${nullaway.version}</version>
          </dependency>
        </dependencies>
      </plugin>
    </plugins>
  </build>
</project>
