# SPDX-License-Identifier: Apache-2.0
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      # The libraries and their code generators must match, so dist/bom/pom.xml and proto/pom.xml change together.
      grpc-and-protobuf:
        patterns: ["io.grpc:*", "com.google.protobuf:*"]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
