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
  /developers/workloads/*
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
      - Tutorials: [tutorials/test.md, tutorials/gate.md, tutorials/program.md, tutorials/junit.md]
      - Answers: [verdicts.md, choosing.md, findings.md]
  - How to:
      - Your cluster: [how-to/lint.md, how-to/settings.md, how-to/security.md, how-to/audit.md, how-to/incident.md, how-to/kubernetes.md]
      - Find bugs: [how-to/acknowledgements.md, how-to/faults.md, how-to/spec.md, how-to/schedules.md, how-to/explore.md, how-to/reproduce.md, how-to/conformance.md, how-to/exec.md, how-to/histories.md]
      - Release: [how-to/chaos.md, how-to/policy.md, how-to/coverage.md, how-to/summary.md, how-to/matrix.md, how-to/compare.md, how-to/speed.md]
      - By hand: [how-to/cluster.md, how-to/program.md, how-to/services.md, how-to/dashboard.md, how-to/containers.md]
  - Reference:
      - reference/commands.md
      - reference/faults.md
      - reference/workloads.md
      - reference/anomalies.md
      - schemas.md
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
      - developers/adding.md
      - Checking: [developers/judge.md, developers/checks.md, developers/linearizability.md, developers/workloads/README.md]
      - Faults: [developers/process-faults.md, developers/network-faults.md, developers/disk-model.md]
      - developers/reference-broker.md
      - Scores: [developers/detection.md, developers/forks.md, developers/track-record.md]
  - 中文:
      - index.zh.md
      - tutorials/test.zh.md
      - tutorials/gate.zh.md
      - tutorials/program.zh.md
      - tutorials/junit.zh.md
      - verdicts.zh.md
      - choosing.zh.md
      - findings.zh.md
