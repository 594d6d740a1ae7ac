# The test stages of CONTRIBUTING.md: the second for each change, and the parts of the third each night.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-latest
    # .ci/install uses Debian's packages. The init process reaps the servers that the tests kill.
    container:
      image: node:20-bookworm
      options: --init --shm-size=1g
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        part: >-
          ${{ fromJSON((github.event_name == 'push' || github.event_name == 'pull_request') && '["change"]'
          || '["checks", "unit", "application", "cluster", "console", "crash", "setup", "server", "oldest"]') }}
    env:
      LANG: C.UTF-8
    steps:
      - name: Install the JDK and Maven
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends openjdk-17-jdk-headless maven jq libaio1
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          # The upgrade tests build the previous release from the history.
          fetch-depth: 0
          persist-credentials: false
      # The cache action evaluates its key again after the tests, when it can no longer read their database folders.
      - id: poms
        run: echo "hash=${{ hashFiles('**/pom.xml') }}" >> "$GITHUB_OUTPUT"
      - uses: actions/cache@v4
        with:
          path: /root/.m2/repository
          key: maven-${{ steps.poms.outputs.hash }}
          restore-keys: maven-
      - if: matrix.part == 'change'
        run: .ci/run
      - if: matrix.part != 'change'
        run: .ci/run --full ${{ matrix.part }}
        env:
          REPRISE_SEED: random
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs-${{ matrix.part }}
          path: |
            **/target/*-reports
            it-tests/target/it/**/*.log
