# SPDX-License-Identifier: Apache-2.0
#
# Publishes the manual and the Javadoc of main with GitHub Pages. It does nothing until the owner enables it, as CONTRIBUTING.md describes.
name: Site

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: site

jobs:
  build:
    if: vars.PUBLISH_SITE == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false

      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven

      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version

      - run: .ci/release/site

      - uses: actions/upload-pages-artifact@v4
        with:
          path: target/site/html

  # A job of its own, so that the downloaded tools never run with the right to publish.
  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - id: pages
        uses: actions/deploy-pages@v4
