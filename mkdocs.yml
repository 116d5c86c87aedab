# The site. docs/build makes it.
site_name: Ordeal
site_description: A conformance and chaos harness for RocketMQ-protocol message brokers
site_dir: target/site
hooks: [docs/hooks.py]
exclude_docs: |
  /build
  /hooks.py
  /requirements.txt
  __pycache__/
not_in_nav: |
  /protocol/cases/*
validation:
  omitted_files: warn
  unrecognized_links: warn
  anchors: warn
theme:
  name: material
  font: false
  features: [navigation.sections, navigation.tabs, navigation.footer, content.code.copy, search.highlight]
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default, primary: blue grey, accent: blue}
    - {media: "(prefers-color-scheme: dark)", scheme: slate, primary: blue grey, accent: blue}
extra_css: [site.css]
plugins:
  - search
markdown_extensions:
  - attr_list
  - toc: {permalink: true}
  - pymdownx.highlight
  - pymdownx.superfences:
      custom_fences:
        - {name: mermaid, class: mermaid, format: !!python/name:pymdownx.superfences.fence_code_format }
nav:
  - Start:
      - index.md
      - how-to/install.md
      - Tutorials: [tutorials/first-run.md, tutorials/gate.md, tutorials/test.md, tutorials/program.md, tutorials/junit.md]
      - verdicts.md
      - limits.md
  - How to:
      - Gate a build: [how-to/maven.md, how-to/chaos.md, how-to/policy.md, how-to/gate-rules.md, how-to/summary.md, how-to/coverage.md]
      - Find bugs: [how-to/faults.md, how-to/simulation.md, how-to/spec.md, how-to/acknowledgements.md, how-to/search.md, how-to/explore.md, how-to/conformance.md, how-to/exec.md, how-to/histories.md, how-to/containers.md]
      - Your cluster: [how-to/lint.md, how-to/settings.md, how-to/compare.md, how-to/speed.md, how-to/incident.md, how-to/audit.md]
      - Your clients: [how-to/program.md, how-to/cluster.md]
  - Results:
      - choosing.md
      - measurements.md
      - Findings: [findings.md, evidence.md, developers/track-record.md]
  - Reference:
      - reference/commands.md
      - reference/faults.md
      - reference/workloads.md
      - reference/anomalies.md
      - reference/damages.md
      - reference/changes.md
      - glossary.md
      - troubleshooting.md
  - Protocol:
      - protocol/README.md
      - protocol/frames.md
      - protocol/messages.md
      - protocol/sequences.md
      - protocol/guarantees.md
      - protocol/requests.md
      - protocol/cases/README.md
      - protocol/differences.md
  - Developers:
      - developers/architecture.md
      - developers/judge.md
      - developers/gate.md
      - developers/disk-model.md
      - developers/reference-broker.md
      - developers/adding.md
      - developers/forks.md
  - 中文:
      - index.zh.md
      - how-to/install.zh.md
      - tutorials/first-run.zh.md
      - tutorials/gate.zh.md
      - tutorials/test.zh.md
      - tutorials/program.zh.md
      - tutorials/junit.zh.md
      - how-to/maven.zh.md
      - how-to/chaos.zh.md
      - how-to/policy.zh.md
      - verdicts.zh.md
      - choosing.zh.md
      - findings.zh.md
