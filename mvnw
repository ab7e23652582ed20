#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Runs the Maven version specified below, downloading it first if necessary. The download uses MVNW_REPOURL (the root of
# a Maven repository) if it is set, and otherwise the installed Maven and its configured repositories. This keeps
# repository URLs out of the source tree. See docs/adr/0001.
set -euo pipefail
version=3.10.3
sha512=008350813d96c3c8acfb9aab794f4ee6604d6834a48b313201a4dbd37836b65b1a116dd1f70a6352155fd9cde0296574beb00ee74e9d3484ecd233932d298fe9
home=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
dists=${MAVEN_USER_HOME:-~/.m2}/wrapper/dists
maven=$dists/apache-maven-$version-hearsay
zip=apache-maven-$version-bin.zip

fail() {
  echo "mvnw: $1" >&2
  exit 2
}

digest() {
  if command -v sha512sum >/dev/null 2>&1; then sha512sum "$1"; else shasum -a 512 "$1"; fi | cut -d' ' -f1
}

fetch() {
  if [ -n "${MVNW_REPOURL-}" ]; then
    command -v curl >/dev/null 2>&1 || fail "install curl, which is needed to download Maven"
    curl -fsSL -o "$1/$zip" \
      "${MVNW_REPOURL%/}/org/apache/maven/apache-maven/$version/$zip" || fail "cannot fetch $zip"
  elif command -v mvn >/dev/null 2>&1; then
    (cd "$1" && mvn -B -q "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy" \
      -Dartifact="org.apache.maven:apache-maven:$version:zip:bin" -DoutputDirectory="$1") >&2 ||
      fail "mvn cannot fetch Maven $version: install Maven 3.10 or newer, or set MVNW_REPOURL"
  else
    fail "mvn is not on the PATH: install Maven 3.10 or newer, or set MVNW_REPOURL to the root URL of a Maven repository"
  fi
}

if [ ! -x "$maven/bin/mvn" ]; then
  jar=${JAVA_HOME:+$JAVA_HOME/bin/}jar
  command -v "$jar" >/dev/null 2>&1 || fail "cannot find $jar: install JDK 25 or newer, and set JAVA_HOME to its directory"
  mkdir -p "$dists"
  work=$(mktemp -d "$dists/fetch.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  fetch "$work"
  [ "$(digest "$work/$zip")" = "$sha512" ] || fail "$zip does not match the expected checksum"
  (cd "$work" && "$jar" xf "$zip")
  chmod +x "$work/apache-maven-$version/bin/mvn"
  [ -x "$maven/bin/mvn" ] || mv "$work/apache-maven-$version" "$maven"
  rm -rf "$work"
  trap - EXIT
fi
export MAVEN_PROJECTBASEDIR=$home
exec "$maven/bin/mvn" "$@"
