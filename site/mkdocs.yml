# SPDX-License-Identifier: Apache-2.0
#
# The configuration of Zensical. stage.py appends the navigation.
site_name: gossip
site_description: Cluster membership, failure detection and shared state for the JVM and Vert.x
copyright: Licensed under the Apache License 2.0
docs_dir: pages
site_dir: html

theme:
  font: false # Web fonts would need a network.
  icon:
    logo: lucide/share-2
  features: [content.code.copy, navigation.footer, navigation.tabs, navigation.top, search.highlight, toc.follow]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      toggle: {icon: lucide/sun, name: Switch to dark mode}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      toggle: {icon: lucide/moon, name: Switch to light mode}
extra_css: [assets/site.css]

plugins:
  - search:
      separator: '[\s\-,:!=\[\]()\\"`/]+|\.(?!\d)' # No underscore, so that the name of a problem or a meter is one word.
  - offline # With the polyfill, the search also works without a web server.
extra:
  polyfills: [assets/iframe-worker/shim.js]

# Only what GitHub renders too, and with its anchors.
markdown_extensions:
  - pymdownx.betterem
  - pymdownx.highlight
  - pymdownx.superfences
  - pymdownx.tasklist: {custom_checkbox: true}
  - sane_lists
  - toc:
      permalink: true
      toc_depth: 3
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
