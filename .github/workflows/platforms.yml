# SPDX-License-Identifier: Apache-2.0
# Runs the README's commands in the default shell of each operating system.
name: Platforms

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  quick-start:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        # The supported LTS release, and the newest release.
        java: [25, 27]
        include:
          - {os: ubuntu-latest, shell: bash}
          - {os: macos-latest, shell: "zsh -e {0}"}
          - {os: windows-latest, shell: powershell}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    defaults:
      run:
        shell: ${{ matrix.shell }}
    env:
      # CI=true would select the full build instead of the build that users run.
      CI: "false"
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          check-latest: true
          cache: maven
      - name: Put the wrapper's Maven on the PATH
        shell: bash
        run: ./mvnw -B --version | tr -d '\r' | sed -n 's|^Maven home: \(.*\)|\1/bin|p' >>"$GITHUB_PATH"
      - run: ./hearsay demo
      - run: mvn -B verify
