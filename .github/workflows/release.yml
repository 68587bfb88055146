# Publishes the package as a GitHub release when a tag such as v1.2.3 is pushed.
# This workflow has not yet run on GitHub. Attestations need a public repository or GitHub Enterprise Cloud.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  checks:
    uses: ./.github/workflows/checks.yml
  full:
    uses: ./.github/workflows/full.yml
  release:
    needs: [checks, full]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
      id-token: write
      attestations: write
      artifact-metadata: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: "26"
          package-manager-cache: false
      - name: compare the tag with package.json, and extract the release notes
        run: |
          version=$(node -p "require('./package.json').version")
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::the tag is $GITHUB_REF_NAME, but package.json has version $version"
            exit 1
          fi
          awk -v version="$version" '/^## / { inside = $2 == version; next } inside' CHANGELOG.md > notes.md
          if [ ! -s notes.md ]; then
            echo "::error::CHANGELOG.md has no section '## $version'"
            exit 1
          fi
      # The archive's name has no version, so that its URL contains the version only once.
      - name: build the package
        run: |
          npm ci --no-audit --no-fund
          npm run package
          mv consortium-*.tgz consortium.tgz
          cp dist/sbom.cdx.json .
          sha256sum consortium.tgz sbom.cdx.json > SHA256SUMS
      - name: attest the build provenance
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-path: consortium.tgz
      - name: attest the SBOM
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-path: consortium.tgz
          sbom-path: sbom.cdx.json
      - name: create the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "$GITHUB_REF_NAME" consortium.tgz sbom.cdx.json SHA256SUMS --verify-tag --notes-file notes.md
