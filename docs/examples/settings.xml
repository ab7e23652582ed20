<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Maven settings with which the examples and the course find a release in a company's repository. -->
<settings>
  <profiles>
    <profile>
      <id>company</id>
      <repositories>
        <repository>
          <id>company</id>
          <url>https://repo.example.com/releases</url>
        </repository>
      </repositories>
    </profile>
  </profiles>
  <activeProfiles>
    <activeProfile>company</activeProfile>
  </activeProfiles>
</settings>
