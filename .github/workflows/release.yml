# Builds the downloads of a tagged version and attaches them to a GitHub release.
# See docs/development.md.
name: Release

on:
  push:
    tags: ['v[0-9]*']

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  notes:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Check the tag and extract its section of the changelog
        run: |
          version=${GITHUB_REF_NAME#v}
          if ! grep -qxF "version = \"$version\"" Cargo.toml; then
            echo "::error::The version in Cargo.toml is not $version."
            exit 1
          fi
          awk -v heading="## $version" '/^## / { inside = $0 == heading; next } inside' CHANGELOG.md > notes.md
          if ! grep -q . notes.md; then
            echo "::error::CHANGELOG.md has no section \"## $version\"."
            exit 1
          fi
      - uses: actions/upload-artifact@v7
        with:
          name: notes
          path: notes.md

  page:
    needs: notes
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Install the pinned Rust toolchain
        run: rustup toolchain install --no-self-update
      - run: cargo xtask build
      - run: cargo xtask package
      - name: Collect the single file, the site and the npm tarball
        run: |
          version=${GITHUB_REF_NAME#v}
          mkdir assets
          cp dist/lockstep-offline.html "target/npm/lockstep-js-$version.tgz" assets/
          tar -czf "assets/lockstep-site-$version.tar.gz" dist LICENSE
      - uses: actions/upload-artifact@v7
        with:
          name: assets-page
          path: assets

  cli:
    needs: notes
    strategy:
      matrix:
        include:
          - { os: ubuntu-latest, target: x86_64-unknown-linux-musl, program: lockstep }
          - { os: macos-latest, target: aarch64-apple-darwin, program: lockstep }
          - { os: windows-latest, target: x86_64-pc-windows-msvc, program: lockstep.exe }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    env:
      TARGET: ${{ matrix.target }}
      PROGRAM: ${{ matrix.program }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Install the pinned Rust toolchain
        run: |
          rustup toolchain install --no-self-update
          rustup target add "$TARGET"
      - run: cargo build --locked --release --package lockstep-cli --target "$TARGET"
      - name: Check the lessons with the binary, and archive it
        run: |
          cp "target/$TARGET/release/$PROGRAM" .
          "./$PROGRAM" check www/lessons
          mkdir assets
          tar -czf "assets/lockstep-cli-${GITHUB_REF_NAME#v}-$TARGET.tar.gz" "$PROGRAM" LICENSE
      - uses: actions/upload-artifact@v7
        with:
          name: assets-${{ matrix.target }}
          path: assets

  release:
    needs: [page, cli]
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: notes
      - uses: actions/download-artifact@v8
        with:
          pattern: assets-*
          path: assets
          merge-multiple: true
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          (cd assets && sha256sum -- *) > SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --verify-tag --title "Lockstep ${GITHUB_REF_NAME#v}" \
            --notes-file notes.md assets/* SHA256SUMS
