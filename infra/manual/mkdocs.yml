# The manual as a site: `make docs`. hooks.py adds the pages and the navigation.
site_name: Quicksand
docs_dir: ../../docs
site_dir: ../../.site
use_directory_urls: false
hooks: [hooks.py]
extra_javascript: [questions.js]
extra_css: [theme.css]

theme:
  name: material
  font: false  # the site loads nothing from other hosts
  features: [content.code.copy, navigation.footer, navigation.prune, search.highlight]
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default, primary: blue grey}
    - {media: "(prefers-color-scheme: dark)", scheme: slate, primary: blue grey}

plugins:
  - search:
      separator: '[\s\-_/,.:;!?=()\[\]"]+'  # finds a word inside QS_DATABASE_POOL_SIZE, and before a question mark
      pipeline: [stopWordFilter, stemmer]
      fields:
        title: {boost: 3}  # with the default, 1000, one common word in a heading outranks a section that has all words

markdown_extensions:
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}  # the same anchors as on GitHub

validation:
  absolute_links: warn
  anchors: warn
  omitted_files: warn
  unrecognized_links: warn
