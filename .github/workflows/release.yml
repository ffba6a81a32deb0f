# When a version is tagged, this builds a release, tests that it can be installed, and attaches its
# files to a draft. When a maintainer publishes the draft, it pushes the attached images.
name: release

on:
  push:
    tags: ["v*"]
  release:
    types: [published]

permissions: {}

jobs:
  draft:
    if: github.event_name == 'push'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false

      - uses: actions/setup-go@v7
        with:
          go-version: 1.27.x
          check-latest: true
          cache: false

      - name: Verify that the changelog has this version
        run: grep -F "## ${GITHUB_REF_NAME%%-*}" CHANGELOG.md

      - name: Test
        run: make test

      - name: Build
        run: make release VERSION="$GITHUB_REF_NAME" IMAGE="ghcr.io/${GITHUB_REPOSITORY,,}"

      - name: Install and run the files
        working-directory: deploy/validate
        run: go test -vet=off -v -timeout 20m -run TestRelease -release ../../dist

      - name: Draft the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          prerelease=false
          if [[ $GITHUB_REF_NAME == *-* ]]; then prerelease=true; fi
          gh release create "$GITHUB_REF_NAME" dist/* --draft --verify-tag --prerelease="$prerelease" \
            --notes "See the [changelog]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/CHANGELOG.md)."

  image:
    if: github.event_name == 'release'
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
      packages: write
    steps:
      - name: Push the image
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release download "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --pattern '*.image.tar.gz'
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          image=ghcr.io/${GITHUB_REPOSITORY,,}:$GITHUB_REF_NAME
          for arch in amd64 arm64; do
            docker load --input lockstep_*_linux_$arch.image.tar.gz
            docker tag "$image" "$image-$arch"
            docker push "$image-$arch"
          done
          docker buildx imagetools create --tag "$image" "$image-amd64" "$image-arm64"
