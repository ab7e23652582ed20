# SPDX-License-Identifier: Apache-2.0
# A JDK update can break the build without any commit. The schedule has its own workflow, because GitHub disables a
# scheduled workflow entirely after 60 days without activity.
name: Weekly

on:
  schedule:
    - cron: "17 4 * * 1"

permissions:
  contents: read

jobs:
  platforms:
    uses: ./.github/workflows/platforms.yml
