# SPDX-License-Identifier: Apache-2.0
# Runs the full build, which adds the formatter, the linters, and the slow and container tests to the default build.
name: Full build

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  full:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          check-latest: true
          cache: maven
      - name: Put the wrapper's Maven on the PATH
        shell: bash
        run: ./mvnw -B --version | tr -d '\r' | sed -n 's|^Maven home: \(.*\)|\1/bin|p' >>"$GITHUB_PATH"
      - name: Install the tools that some tests need
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends nginx prometheus softhsm2
      - run: mvn -B -Pfull --fail-at-end verify
      - name: Keep the output of the tests
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-output
          path: |
            **/target/*-reports/*.txt
            dist/embedder/target/programs/**/build.log
          retention-days: 14
