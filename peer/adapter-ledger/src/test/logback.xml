<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Tests log only to LogCapture. This file is not a resource because it would reach other modules with the fixtures. -->
<configuration>
  <root level="OFF"/>
</configuration>
