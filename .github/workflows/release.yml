# Makes a release: the tests, then the archive and the images with their checksums.
# Started by hand, it tags the commit with the version of the build; pushing such a tag starts it too.
name: release
on:
  push:
    tags: ["v*"]
  workflow_dispatch:
permissions:
  contents: write
jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: { distribution: temurin, java-version: "25", cache: maven }
      - name: The tag names the version of the build
        run: |
          version=$(sed -n 's|.*<version>\(.*\)</version>.*|\1|p' pom.xml | head -n 1)
          echo "VERSION=$version" >>"$GITHUB_ENV"
          if [ "$GITHUB_REF_TYPE" = tag ]; then
            [ "v$version" = "$GITHUB_REF_NAME" ]
          else
            [ -z "$(git ls-remote --tags origin "v$version")" ]
          fi
      - run: sudo -E env "PATH=$PATH" .ci/run && sudo chown -R "$USER" .
        env:
          # It needs the versions of PostgreSQL and RocksDB that Debian 12 has.
          ORDEAL_CI_MAY_SKIP: DatabasesUnderPowerLossIT
      - name: Images, for docker load
        shell: bash
        run: |
          cd harness/distribution/target
          ../src/save-images "ordeal-$VERSION.tar.gz" .
          gzip -n ./*.tar
      - name: Publish
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          cd harness/distribution/target
          for archive in *.tar.gz; do sha256sum "$archive" >"$archive.sha256"; done
          gh release create "v$VERSION" ./*.tar.gz ./*.sha256 --target "$GITHUB_SHA" \
            --title "Ordeal $VERSION" --notes-file ../../../CHANGELOG.md
