# Build and unit tests on every push; the runs of the policy in shards and the gate every night and on demand.
name: chaos
on:
  push:
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
    inputs:
      system:
        description: reference, rocketmq:VERSION, dist:DIR or image:REF
        default: reference
permissions:
  contents: read
jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: ./.github/actions/tools
      - run: sudo -E env "PATH=$PATH" .ci/run $STAGES && sudo chown -R "$USER" .
        env:
          # It needs the versions of PostgreSQL and RocksDB that Debian 12 has.
          ORDEAL_CI_MAY_SKIP: DatabasesUnderPowerLossIT
          STAGES: ${{ (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && 'all' || '' }}
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        if: failure()
        with:
          name: surefire
          path: "**/target/*-reports/**"
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        if: always()
        with:
          name: chaos-gate
          path: |
            target/ordeal
            !target/ordeal/**/nodes/*/store/**

  # As a user has it: no root, the newest Docker Engine, and AppArmor around fusermount3.
  newest-ubuntu:
    runs-on: ubuntu-26.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: ./.github/actions/tools
      - run: .ci/run verify chaos
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        if: failure()
        with:
          name: newest-ubuntu
          path: |
            target/ordeal
            !target/ordeal/**/nodes/*/store/**

  shards:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: ./
        with:
          system: ${{ inputs.system || 'reference' }}
          policy: harness/policies/release.yaml
          shard: ${{ matrix.shard }}/4
          store: ordeal-store/shard-${{ matrix.shard }}
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        if: always()
        with:
          name: shard-${{ matrix.shard }}
          path: |
            ordeal-store/shard-${{ matrix.shard }}
            !ordeal-store/**/nodes/*/store/**

  scenarios:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        include:
          - { runtime: process, scenarios: full, toxiproxy: embedded }
          - { runtime: container, scenarios: short, toxiproxy: embedded }
          - { runtime: container, scenarios: short, toxiproxy: original }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: ./.github/actions/tools
      - if: matrix.toxiproxy == 'original'
        run: go install github.com/Shopify/toxiproxy/v2/cmd/server@v2.13.0
      # Another seed every night.
      - run: >
          mvn -B verify -Pintegration -Dordeal.scenarios=${{ matrix.scenarios }}
          -Dordeal.runtime=${{ matrix.runtime }} -Dordeal.seed=${{ github.run_number }}
        env:
          ORDEAL_TOXIPROXY: ${{ matrix.toxiproxy }}
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        if: failure()
        with:
          name: scenarios-${{ matrix.runtime }}-${{ matrix.toxiproxy }}
          path: |
            store
            !store/**/nodes/*/store/**

  detection:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    strategy:
      fail-fast: false
      matrix:
        name: [mutants, control, six]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: ./.github/actions/tools
      - if: matrix.name == 'mutants'
        run: >-
          mvn -B verify -Pintegration -DskipUnitTests -DskipGeneratedTests -pl harness/system-tests,reference-broker -am
          -Dit.test=DetectionChaosIT -Dfailsafe.failIfNoSpecifiedTests=false -Dordeal.mutants=all
      - if: matrix.name != 'mutants'
        run: ./ordeal dev detect benchmarks/forks/${{ matrix.name }}.yaml
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        if: always()
        with:
          name: detection-${{ matrix.name }}
          path: |
            store/detection
            !store/detection/rocketmq/**
            !store/**/nodes/*/store/**

  own-build:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: ./.github/actions/tools
      - name: A project on JDK 8 takes the plugin from a clone
        run: >-
          mvn -B verify -Pintegration -DskipUnitTests -DskipGeneratedTests -pl harness/example -am
          -Dit.test=OwnBuildChaosIT -Dfailsafe.failIfNoSpecifiedTests=false -Dordeal.clone="file://$PWD"

  knossos:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: ./.github/actions/tools
      - name: Fetch it as a user does, and ask both engines
        run: |
          echo '[{:process 0 :type :invoke :f :write :value 1} {:process 0 :type :ok :f :write :value 1}]' >history.edn
          ./ordeal check history.edn --model register --engine both
      - name: Its tests, of which none may be skipped
        run: |
          mvn -B test -Pknossos -pl harness/checks -am \
            -Dtest=KnossosTest -Dsurefire.failIfNoSpecifiedTests=false
          grep -q '<testsuite .* skipped="0"' harness/checks/target/surefire-reports/TEST-*.KnossosTest.xml

  track-record:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: ./.github/actions/tools
      # A bug that no longer shows, or shows in the release without it, fails the job.
      - run: >
          mvn -B verify -Pintegration -DskipUnitTests -pl harness/system-tests -am
          -Dit.test=PublishedBugsChaosIT -Dfailsafe.failIfNoSpecifiedTests=false -Dordeal.bugs='.*'
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        if: always()
        with: { name: track-record, path: store }

  gate:
    needs: shards
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with: { path: ordeal-store, pattern: "shard-*" }
      - uses: ./
        with:
          system: ${{ inputs.system || 'reference' }}
          policy: harness/policies/release.yaml
