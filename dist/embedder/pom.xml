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

  <artifactId>embedder</artifactId>
  <name>Hearsay :: embedder</name>
  <description>Builds and tests sample applications against the artifacts in their published form</description>
  <packaging>pom</packaging>

  <properties>
    <!-- No other artifact depends on this module. -->
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <!-- The artifacts that the sample applications use. They are installed, with their dependencies, into a repository under
       target. -->
  <dependencies>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>hearsay</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>hearsay-bom</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-testkit-contracts</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-testkit-containers</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>adapter-websocket</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-invoker-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <localRepositoryPath>${project.build.directory}/repository</localRepositoryPath>
          <settingsFile>settings.xml</settingsFile>
          <mergeUserSettings>true</mergeUserSettings>
          <mavenOpts>-Xmx512m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC</mavenOpts>
          <projectsDirectory>../..</projectsDirectory>
          <pomIncludes>
            <pomInclude>dist/embedder/versions/pom.xml</pomInclude>
            <pomInclude>dist/course/pom.xml</pomInclude>
            <pomInclude>docs/examples/*/pom.xml</pomInclude>
          </pomIncludes>
          <pomExcludes>
            <!-- .ci/packaged builds and runs these examples. -->
            <pomExclude>docs/examples/spring-*/pom.xml</pomExclude>
          </pomExcludes>
          <!-- The projects to copy. Otherwise, the plugin follows each ../pom.xml and copies the whole checkout, which
               fails if another module's build deletes a file in the meantime. -->
          <collectedProjects>
            <collectedProject>dist/embedder/versions/pom.xml</collectedProject>
            <collectedProject>dist/course/pom.xml</collectedProject>
            <collectedProject>docs/examples/application-test/pom.xml</collectedProject>
            <collectedProject>docs/examples/embedded-node/pom.xml</collectedProject>
            <collectedProject>docs/examples/fabric-client-test/pom.xml</collectedProject>
            <collectedProject>docs/examples/gossip-service/pom.xml</collectedProject>
            <collectedProject>docs/examples/metrics-plugin/pom.xml</collectedProject>
            <collectedProject>docs/examples/partition-test/pom.xml</collectedProject>
            <collectedProject>docs/examples/unix-socket-transport/pom.xml</collectedProject>
            <collectedProject>docs/examples/vault-signer/pom.xml</collectedProject>
          </collectedProjects>
          <cloneProjectsTo>${project.build.directory}/programs</cloneProjectsTo>
          <cloneClean>true</cloneClean>
          <goals>
            <goal>test</goal>
          </goals>
          <properties>
            <hearsay.version>${project.version}</hearsay.version>
            <hearsay.contracts.timeoutSeconds>${hearsay.contracts.timeoutSeconds}</hearsay.contracts.timeoutSeconds>
            <surefire.timeout>${surefire.timeout}</surefire.timeout>
          </properties>
          <quiet>true</quiet>
          <parallelThreads>1C</parallelThreads>
          <environmentVariables>
            <!-- Applies to the JVMs that run the sample applications' tests. -->
            <JDK_JAVA_OPTIONS>-XX:TieredStopAtLevel=1</JDK_JAVA_OPTIONS>
          </environmentVariables>
          <streamLogsOnFailures>true</streamLogsOnFailures>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>install</goal>
              <goal>run</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
