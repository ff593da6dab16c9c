# `python -m deploy.docs_site` adds the navigation, and writes the result beside the copied pages.
site_name: OneHall
docs_dir: pages
site_dir: site
theme:
  # no fonts from Google, which readers in China cannot reach
  font: false
  logo: gateway/static/favicon.svg
  favicon: gateway/static/favicon.svg
  features: [content.code.copy, navigation.tabs, navigation.indexes, navigation.footer, search.highlight]
# only what GitHub renders too, with the same anchors
markdown_extensions:
  - tables
  - pymdownx.highlight
  - pymdownx.superfences:
      custom_fences: [{name: mermaid, class: mermaid}]
  - toc:
      permalink: true
      slugify: {object: pymdownx.slugs.slugify, kwds: {case: lower}}
