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
  <!-- META-INF/hearsay/THIRD-PARTY.txt in the JAR says which bundled library has which license. -->
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
    <license>
      <name>BSD-3-Clause</name>
      <url>https://spdx.org/licenses/BSD-3-Clause.html</url>
    </license>
    <license>
      <name>BSL-1.0</name>
      <url>https://spdx.org/licenses/BSL-1.0.html</url>
    </license>
    <license>
      <name>CC-BY-2.5</name>
      <url>https://spdx.org/licenses/CC-BY-2.5.html</url>
    </license>
    <license>
      <name>EPL-2.0</name>
      <url>https://spdx.org/licenses/EPL-2.0.html</url>
    </license>
    <license>
      <name>ISC</name>
      <url>https://spdx.org/licenses/ISC.html</url>
    </license>
    <license>
      <name>MIT</name>
      <url>https://spdx.org/licenses/MIT.html</url>
    </license>
    <license>
      <name>MPL-2.0</name>
      <url>https://spdx.org/licenses/MPL-2.0.html</url>
    </license>
    <license>
      <name>OpenSSL</name>
      <url>https://spdx.org/licenses/OpenSSL.html</url>
    </license>
  </licenses>

  <properties>
    <module.name>gossip.testkit.containers</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-testkit-containers-core</artifactId>
    </dependency>
    <dependency>
      <!-- Ensures that the files to bundle are prepared first. -->
      <groupId>dev.hearsay</groupId>
      <artifactId>hearsay-licenses</artifactId>
      <version>${project.version}</version>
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
        <directory>${project.basedir}/../licenses/target/program</directory>
        <targetPath>META-INF/hearsay</targetPath>
      </resource>
      <resource>
        <directory>${license.directory}</directory>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <!-- Otherwise, the JAR would keep a library that an earlier build bundled. -->
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <?m2e ignore?>
            <id>remove-earlier-bundle</id>
            <phase>initialize</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.outputDirectory}/META-INF/hearsay</directory>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
        <configuration>
          <excludes>
            <exclude>**/*.jar</exclude>
            <exclude>THIRD-PARTY.txt</exclude>
          </excludes>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
