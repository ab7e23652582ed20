<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The tests read the log themselves, and print nothing. -->
<configuration>
  <root level="INFO"/>
</configuration>
