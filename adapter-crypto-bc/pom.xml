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
  </parent>

  <artifactId>adapter-crypto-bc</artifactId>
  <name>Hearsay :: adapter-crypto-bc</name>
  <description>Identities, signatures and block verification with Bouncy Castle</description>

  <properties>
    <module.name>adapter.crypto.bc</module.name>
    <test.compiler>${test.optimizingCompiler}</test.compiler>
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
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcprov-jdk18on</artifactId>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcutil-jdk18on</artifactId>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
    </dependency>
    <dependency>
      <groupId>software.amazon.cryptools</groupId>
      <artifactId>AmazonCorrettoCryptoProvider</artifactId>
      <classifier>linux-x86_64</classifier>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
    <dependency>
      <!-- Parses config.yaml in MSP directories. -->
      <groupId>org.snakeyaml</groupId>
      <artifactId>snakeyaml-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-testkit-contracts</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>gossip-pki</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.hyperledger.fabric</groupId>
      <artifactId>fabric-protos</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- Tests the crypto contract by mutating the verification code. Not bound to a phase: only .ci/mutate runs it. -->
        <groupId>org.pitest</groupId>
        <artifactId>pitest-maven</artifactId>
        <configuration>
          <skip>false</skip>
          <targetClasses>
            <class>dev.hearsay.crypto.BcMessageCryptoService*</class>
            <class>dev.hearsay.crypto.BcSecurityAdvisor</class>
            <class>dev.hearsay.crypto.*MspManager*</class>
            <class>dev.hearsay.crypto.TrustRegistry*</class>
            <class>dev.hearsay.crypto.block.FabricBlockVerifier</class>
            <class>dev.hearsay.crypto.msp.Msp</class>
            <class>dev.hearsay.crypto.msp.MspAuthorities*</class>
            <class>dev.hearsay.crypto.msp.OrganizationalUnitRules*</class>
            <class>dev.hearsay.crypto.msp.ParsedIdentity</class>
            <class>dev.hearsay.crypto.signature.EcdsaSignature</class>
            <class>dev.hearsay.crypto.signature.SignatureForm*</class>
            <class>dev.hearsay.crypto.signature.VerificationKey</class>
            <class>dev.hearsay.crypto.x509.*</class>
          </targetClasses>
          <targetTests>dev.hearsay.crypto.BcCryptoContractTest</targetTests>
          <!-- Each condition is replaced with both true and false, which is what omitting a check amounts to. -->
          <mutators>DEFAULTS,REMOVE_CONDITIONALS</mutators>
          <mutationThreshold>60</mutationThreshold>
          <!-- The tests compute signatures, which is much faster with the optimizing compiler. -->
          <jvmArgs>
            <arg>-Xmx768m</arg>
            <arg>-XX:+UseSerialGC</arg>
          </jvmArgs>
          <outputFormats>HTML,XML</outputFormats>
          <parseSurefireConfig>false</parseSurefireConfig>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
