# The manual as a site. Build it with ./redtier docs, which provides Mermaid and the Javadoc.
site_name: Redtier
site_description: A Kubernetes operator for Redis and Valkey, with caching, rate limits, locks and queues for apps
site_url: !ENV [DOCS_URL, ""]
repo_url: !ENV [DOCS_REPOSITORY, ""]
edit_uri: ""
site_dir: target/site
use_directory_urls: false

nav:
  - Home: index.md
  - Get started:
      - Quickstart: quickstart.md
      - concepts.md
      - When to choose Redtier: comparison.md
      - Install: install.md
      - Platforms: platforms.md
      - Production: production.md
      - Upgrade and roll back: upgrade.md
      - upgrade-notes.md
  - Operate Redis:
      - rediscluster.md
      - storage.md
      - resilience.md
      - maintenance.md
      - memory-usage.md
      - resources.md
      - Backup and migration:
          - backup.md
          - velero.md
          - change-mode.md
          - migrate.md
          - migration-sources.md
          - migrate-bitnami.md
          - standby.md
      - Network and security:
          - networking.md
          - tls.md
          - security.md
          - acl.md
      - Incidents:
          - runbooks.md
          - leaked-credentials.md
          - troubleshooting.md
  - Use from apps:
      - Caches, sessions and jobs in Python or JavaScript: python-and-javascript.md
      - clients.md
      - policies.md
      - caches.md
      - tags.md
      - locks-and-queues.md
      - local-development.md
      - add-redtier.md
      - framework-caches.md
      - sidecar.md
      - response-caching.md
      - local-api.md
      - advice.md
      - traffic-peak.md
      - external-redis.md
      - patterns.md
      - Sample app: sample-app.md
      - Rate limits:
          - rate-limits.md
          - plans-and-quotas.md
          - gateways.md
  - Reference:
      - guarantees.md
      - Kubernetes API:
          - Labels, annotations, conditions: api-reference.md
          - api-rediscluster.md
          - api-redisbackup.md
          - api-externalredis.md
          - api-cachepolicy.md
          - api-ratelimitpolicy.md
          - api-policy-status.md
      - Mechanisms and rare cases:
          - resilience-reference.md
          - caches-reference.md
          - sidecar-reference.md
      - runtime.md
      - properties.md
      - Javadoc: javadoc/index.html
      - kubectl.md
      - metrics.md
      - tracing.md
      - performance.md
      - versions.md
      - changelog.md
  - Contribute:
      - contributing.md
      - architecture.md
      - design-decisions.md
      - stored-formats.md
      - dev.md
      - embedded-cluster.md
      - devcluster.md
      - real-cluster.md
      - kubernetes-tests.md
      - release.md
      - guarantee-tests.md
      - test-results.md
      - benchmarks.md
      - security-policy.md

extra:
  # Pages that are outside docs/, with their paths in the repository.
  outside_pages:
    changelog.md: CHANGELOG.md
    contributing.md: CONTRIBUTING.md
    security-policy.md: SECURITY.md
    architecture.md: dev/architecture.md
    design-decisions.md: dev/design-decisions.md
    stored-formats.md: dev/stored-formats.md
    embedded-cluster.md: dev/embedded-cluster.md
    real-cluster.md: dev/real-cluster.md
    guarantee-tests.md: dev/guarantee-tests.md
    dev.md: dev/README.md
    devcluster.md: dev/devcluster/README.md
    kubernetes-tests.md: dev/kubernetes/README.md
    release.md: dev/release/README.md
    benchmarks.md: dev/benchmarks/README.md
    test-results.md: dev/test-results.md
    sample-app.md: sample-app/README.md
    patterns.md: sample-app/patterns.md
  # Factors for the search rank. Guides come before the pages that mention every feature.
  search_boost:
    0.3: [api-reference.md, api-rediscluster.md, api-redisbackup.md, api-externalredis.md, api-cachepolicy.md, api-ratelimitpolicy.md,
          api-policy-status.md, guarantee-tests.md, changelog.md, benchmarks.md, test-results.md, contributing.md, architecture.md,
          design-decisions.md, stored-formats.md, embedded-cluster.md, real-cluster.md, devcluster.md, kubernetes-tests.md, release.md]

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

hooks:
  - dev/site/hooks/github_markdown.py
  - dev/site/hooks/repository_links.py
  - dev/site/hooks/extra_files.py

theme:
  name: material
  custom_dir: dev/site/theme
  # The site loads nothing from other hosts.
  font: false
  icon:
    logo: material/layers-triple
  features:
    - content.code.copy
    - navigation.footer
    - navigation.sections
    - navigation.tabs
    - search.highlight
    - toc.follow
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default, primary: custom, accent: deep orange}
    - {media: "(prefers-color-scheme: dark)", scheme: slate, primary: custom, accent: deep orange}

extra_css: [assets/site.css]
extra_javascript: [assets/diagrams.js]

plugins:
  - search:
      separator: '[\s\-,:!=\[\]()"`/]+|\.(?!\d)'

markdown_extensions:
  - admonition
  - tables
  - toc: {permalink: true, toc_depth: 4}
  - pymdownx.escapeall
  - pymdownx.highlight
  - pymdownx.tasklist
  - pymdownx.superfences:
      custom_fences:
        - {name: mermaid, class: diagram, format: !!python/name:pymdownx.superfences.fence_div_format }
