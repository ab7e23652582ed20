# SPDX-License-Identifier: Apache-2.0
# Builds a container image that runs a node and has no shell. Run `mvn package`, then `docker build -t hearsay .`
# JDK: a JDK 25 image that includes `env` and `strip`. `.ci/image` creates such an image from the local machine, so it
# can build without a registry.
# JDK_MODULES: additional JDK modules that plugins need, such as `java.sql,java.scripting`.
ARG JDK=eclipse-temurin:25-jdk
FROM ${JDK} AS files
LABEL dev.hearsay=files
# The pattern makes the list of libraries optional, because `./hearsay` does not write it.
COPY bootstrap/src/image bootstrap/target/hearsay.jar dis[t]/licenses/target/program/THIRD-PARTY.txt /program/
COPY bootstrap/target/lib /program/lib
ARG JDK_MODULES
RUN ["java", "-XX:TieredStopAtLevel=1", "/program/ImageFiles.java", "/program", "/image"]

FROM scratch
COPY --from=files /image/ /
ENV PATH=/opt/hearsay/runtime/bin:/usr/bin
ENV HOME=/var/hearsay LC_CTYPE=C.UTF-8
# Creates the ahead-of-time cache. The cache only speeds up startup, so the build continues without it if necessary.
RUN ["/opt/hearsay/runtime/bin/java", "-XX:TieredStopAtLevel=1", "-cp", "/opt/hearsay/hearsay.jar", \
  "dev.hearsay.bootstrap.ImageCache", "/opt/hearsay/hearsay.aot"]
USER 10001:10001
WORKDIR /var/hearsay
# Fails the build if the image does not work for its unprivileged user.
RUN ["/opt/hearsay/runtime/bin/java", "-XX:TieredStopAtLevel=1", "-cp", "/opt/hearsay/hearsay.jar", \
  "dev.hearsay.bootstrap.ImageCheck", "/var/hearsay", "/var/hyperledger/production"]
EXPOSE 7051 9443
# The health check unsets JAVA_TOOL_OPTIONS, which is meant for the node. Otherwise, it would load any Java agent a
# second time and exit if the agent's port is in use. The check needs few classes, so the node's cache would only slow
# it down.
HEALTHCHECK --interval=30s --timeout=10s --start-period=30s CMD ["/usr/bin/env", \
  "-u", "JAVA_TOOL_OPTIONS", "-u", "_JAVA_OPTIONS", "-u", "JDK_JAVA_OPTIONS", "/opt/hearsay/runtime/bin/java", \
  "-XX:TieredStopAtLevel=1", "-Xlog:disable", \
  "--enable-native-access=ALL-UNNAMED", "-cp", "/opt/hearsay/hearsay.jar", "dev.hearsay.bootstrap.node.ServingCheck"]
# Additional JVM options are built into the runtime, where JAVA_TOOL_OPTIONS can override them. See ImageFiles.
ENTRYPOINT ["/opt/hearsay/runtime/bin/java", "-XX:AOTCache=/opt/hearsay/hearsay.aot", \
  "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow", \
  "-jar", "/opt/hearsay/hearsay.jar"]
CMD ["node", "--config", "/etc/hearsay/core.yaml"]
