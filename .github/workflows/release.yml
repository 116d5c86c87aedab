# Makes a release: the tests and our release policy, then for each processor the archive, its SBOM and the images, then a scan.
# Started by hand, it tags the commit with the version of the build; pushing such a tag starts it too.
name: release
on:
  push:
    tags: ["v*"]
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    outputs:
      version: ${{ steps.tag.outputs.version }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: ./.github/actions/tools
      - name: The tag names the version of the build
        id: tag
        run: |
          version=$(sed -n 's|.*<version>\(.*\)</version>.*|\1|p' pom.xml | head -n 1)
          echo "version=$version" >>"$GITHUB_OUTPUT"
          if [ "$GITHUB_REF_TYPE" = tag ]; then
            [ "v$version" = "$GITHUB_REF_NAME" ]
          else
            [ -z "$(git ls-remote --tags origin "v$version")" ]
          fi
      - run: sudo -E env "PATH=$PATH" .ci/run all && sudo chown -R "$USER" .
        env:
          # It needs the versions of PostgreSQL and RocksDB that Debian 12 has.
          ORDEAL_CI_MAY_SKIP: DatabasesUnderPowerLossIT

  gate:
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: ./
        with:
          system: reference
          policy: harness/policies/release.yaml

  downloads:
    needs: test
    strategy:
      matrix:
        include:
          - { processor: amd64, runner: ubuntu-24.04 }
          - { processor: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    env:
      VERSION: ${{ needs.test.outputs.version }}
      ORDEAL_RELEASE_URL: ${{ github.server_url }}/${{ github.repository }}/releases/download/v${{ needs.test.outputs.version }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: ./.github/actions/tools
      - run: mvn -B package -Parchive -DskipTests -pl harness/distribution -am
      - name: Images, for docker load
        working-directory: harness/distribution/target
        run: |
          ../src/save-images "ordeal-$VERSION.tar.gz" images
          for image in images/*.tar; do
            gzip -n <"$image" >"release/$(basename "$image" .tar)-${{ matrix.processor }}.tar.gz"
          done
      - name: The archive and the image install, and give a verdict
        working-directory: harness/distribution/target/release
        run: |
          sha256sum -- *.gz >SHA256SUMS
          for kind in archive image; do
            ORDEAL_RELEASE_URL="file://$PWD" ORDEAL_INSTALL=$kind ORDEAL_PREFIX="$RUNNER_TEMP/$kind" sh install.sh
            (cd "$RUNNER_TEMP/$kind" && bin/ordeal test --topology single --events kill)
          done
      - name: No library has a known vulnerability of high severity that an update fixes
        uses: anchore/scan-action@11983a512817154c80a9db660c1a184be7513ed6 # v7.4.3
        with:
          sbom: harness/distribution/target/release/ordeal-${{ env.VERSION }}-linux-${{ matrix.processor }}.cdx.json
          severity-cutoff: high
          only-fixed: true
          output-format: table
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: downloads-${{ matrix.processor }}
          path: harness/distribution/target/release

  publish:
    needs: [test, gate, downloads]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with: { path: downloads, pattern: "downloads-*", merge-multiple: true }
      - name: Publish
        working-directory: downloads
        env:
          GH_TOKEN: ${{ github.token }}
          VERSION: ${{ needs.test.outputs.version }}
        run: |
          rm SHA256SUMS
          sha256sum -- * >SHA256SUMS
          gh release create "v$VERSION" ./* --target "$GITHUB_SHA" \
            --title "Ordeal $VERSION" --notes-file ../CHANGELOG.md
