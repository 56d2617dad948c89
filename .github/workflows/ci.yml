# SPDX-License-Identifier: Apache-2.0
#
# Runs the gate for every pull request and every push to main. Add new checks to .ci/steps, so that they also run locally.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  ci:
    name: .ci/run
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # The compatibility checks build the releases from their commits.
          persist-credentials: false

      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven

      - uses: actions/cache@v4
        with:
          path: ~/.cache/gossip-ci
          key: gossip-ci-${{ env.JAVA_HOME }}-${{ hashFiles('.ci/lib/baseline') }}

      # Root is needed to create network namespaces and to install missing packages. Root keeps the runner's home directory,
      # which holds the cached Maven repository. Java ignores HOME, so Maven gets user.home as well.
      - name: Build and test
        timeout-minutes: 50 # Below the job's limit, so that the reports are still uploaded.
        shell: bash
        run: |
          sudo env "PATH=$PATH" "HOME=$HOME" "JAVA_HOME=$JAVA_HOME" "MAVEN_OPTS=-Duser.home=$HOME" \
            .ci/run 2>&1 | tee "$RUNNER_TEMP/ci.log"

      - name: Make the files readable for the upload and the cache
        if: ${{ !cancelled() }}
        run: |
          mkdir -p "$HOME/.m2" "$HOME/.cache/gossip-ci"
          sudo chown -R "$(id -u):$(id -g)" . "$HOME/.m2" "$HOME/.cache/gossip-ci"
          cp "$RUNNER_TEMP/ci.log" .

      - name: Upload the reports
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: reports-${{ github.run_attempt }}
          retention-days: 14
          path: |
            ci.log
            **/target/*-reports/
            **/target/screenshots/
            */target/process/
            gossip-cluster-manager/target/consistent/
            gossip-cluster-manager/target/sessions/
