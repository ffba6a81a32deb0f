#!/usr/bin/env bash
# Builds the files of a release for `make release`, and publishes nothing:
#
#   release.sh DIRECTORY OS/ARCH...
#
# VERSION is a version such as v1.2.3 or v1.2.3-rc.1. It defaults to the tag of a clean checkout, or
# else to a development version with the commit's time and hash. IMAGE names the container image.
set -euo pipefail
umask 022

fail() {
	echo "release: $1" >&2
	exit 64
}
say() { echo "release: $1" >&2; }

if [ $# -lt 2 ] || [ -z "$1" ]; then fail "usage: release.sh DIRECTORY OS/ARCH..."; fi
case $1 in /*) out=$1 ;; *) out=$PWD/$1 ;; esac
shift
cd "$(dirname "$0")/../.."
root=$PWD go=${GO:-go} image=${IMAGE:-lockstep}
tar=$(command -v gtar || echo tar)

git rev-parse -q --verify HEAD >/dev/null || fail "a release is built from a commit; run this in a clone"
[[ $image =~ ^([a-z0-9.-]+(:[0-9]+)?/)?[a-z0-9][a-z0-9._/-]*$ ]] ||
	fail "IMAGE is \"$image\"; write a name in lower case, without a tag"
for platform; do
	[[ $platform =~ ^(linux|darwin)/(amd64|arm64)$ ]] || fail "unknown platform \"$platform\"; write linux/amd64"
done

# Every file has the commit's time, so that one commit and one Go give the same archives and packages.
export TZ=UTC LC_ALL=C SOURCE_DATE_EPOCH
SOURCE_DATE_EPOCH=$(git log -1 --format=%ct)
commit_time() { git log -1 --format=%cd --date="format-local:$1"; }
dirty=$([ -z "$(git status --porcelain)" ] || echo .dirty)
commit=$(git rev-parse --short=12 HEAD)$dirty
tag=${VERSION:-}
if [ -z "$tag$dirty" ]; then tag=$(git describe --tags --exact-match --match 'v*' 2>/dev/null || true); fi
if [ -z "$tag" ]; then
	# As with Go's pseudo-versions, a development version sorts after the last release.
	last=$(git describe --tags --abbrev=0 --match 'v*.*.*' --exclude '*-*' 2>/dev/null || echo v0.0.-1)
	tag=${last%.*}.$((${last##*.} + 1))-$(commit_time %Y%m%d%H%M%S).g$commit
fi
number='(0|[1-9][0-9]*)'
part="($number|[0-9]*[A-Za-z][0-9A-Za-z]*)"
[[ $tag =~ ^v?$number\.$number\.$number(-$part(\.$part)*)?$ ]] ||
	fail "\"$tag\" is not a version; write v1.2.3 or v1.2.3-rc.1"
export version=${tag#v}
[ -z "$dirty" ] || say "warning: the checkout has changes that are not committed"

[[ $("$tar" --version) == *GNU* ]] || fail "GNU tar is missing; on macOS, run: brew install gnu-tar"
engine=true
if ! docker version >/dev/null 2>&1; then
	[ "$image" = lockstep ] || fail "IMAGE is set, but no Docker engine responds; start one"
	say "the image is left out, because no Docker engine responds"
	engine=false
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir -p "$work"/{out,tools,lockstep/{completions,man},image/bin/image/{data,app/data}}

# pack ARCHIVE DIRECTORY NAME... writes an archive that does not depend on the machine.
pack() {
	"$tar" -C "$2" --sort=name --mtime="@$SOURCE_DATE_EPOCH" --owner=0 --group=0 --numeric-owner \
		--mode=u=rwX,go=rX -cf - "${@:3}" | gzip -n >"$work/out/$1"
}

# copy DIRECTORY PATH... copies the files that git tracks, with their paths, and follows links.
copy() { git ls-files -z "${@:2}" | "$tar" -chf - --null -T - | "$tar" -xf - -C "$1"; }

# licences prints the licences and notices of Go, and of all modules in the binary.
licences() {
	{
		echo "Go $("$go" env GOROOT)"
		"$go" list -deps -f '{{with .Module}}{{if not .Main}}{{.Path}} {{.Dir}}{{end}}{{end}}' ./cmd/lockstep
	} | sort -u | while read -r module dir; do
		for file in "$dir"/{LICEN[CS]E,COPYING,NOTICE}*; do
			if [ -f "$file" ]; then printf '\n==== %s: %s\n\n' "$module" "${file##*/}" && cat "$file"; fi
		done
	done
}

say "building the tools, completions and manual pages of v$version"
# These flags are the Makefile's UNOPTIMIZED.
"$go" -C deploy/release build '-gcflags=all=-N -l -dwarf=false' -gcflags=std=-dwarf=false -o "$work/tools/" tool
"$go" build -o "$work/tools/" ./cmd/lockstep ./cmd/lockstep/internal/manpages
for shell in bash zsh fish; do
	"$work/tools/lockstep" completion $shell >"$work/lockstep/completions/lockstep.$shell"
done
"$work/tools/manpages" "$work/lockstep/man" "v$version" "$(commit_time %Y-%m-%d)"
gzip -9n "$work"/lockstep/man/*
deploy/release/manual.sh "$work/lockstep"
cp deploy/lockstep.example.yaml deploy/systemd/lockstep.service "$work/lockstep/"
cp deploy/deb/*.sh "$work/"
gzip -9n <CHANGELOG.md >"$work/changelog.gz"

for platform; do
	os=${platform%/*}
	export arch=${platform#*/}
	name=lockstep_${version}_${os}_$arch
	say "building $platform"
	build=github.com/lockstepdb/lockstep/cmd/lockstep/internal/build
	CGO_ENABLED=0 GOOS=$os GOARCH=$arch "$go" build -trimpath -buildvcs=false -o "$work/lockstep/lockstep" \
		-ldflags "-s -w -X $build.version=v$version -X $build.commit=$commit" ./cmd/lockstep
	CGO_ENABLED=0 GOOS=$os GOARCH=$arch licences >"$work/lockstep/THIRD_PARTY_LICENSES"
	chmod -R u=rwX,go=rX "$work/lockstep"
	find "$work/lockstep" -exec touch -t "$(commit_time %Y%m%d%H%M.%S)" {} +
	pack "$name.tar.gz" "$work/lockstep" --transform "s,^\.,$name," .
	"$work/tools/cyclonedx-gomod" bin -json -std -noserial -notimestamp -version "v$version" \
		-output "$work/out/$name.sbom.json" "$work/lockstep/lockstep"
	[ "$os" = linux ] || continue

	(cd "$work/lockstep" && "$work/tools/nfpm" package -f "$root/deploy/release/nfpm.yaml" -t "../out/$name.deb" >/dev/null)
	$engine || continue
	if [ "$arch" != "$(docker version --format '{{.Server.Arch}}')" ] && ! docker buildx version >/dev/null 2>&1; then
		say "the image for $platform is left out, because Docker needs its plugin buildx for another architecture"
		continue
	fi

	cp "$work"/lockstep/{lockstep,LICENSE,THIRD_PARTY_LICENSES} "$work/image/bin/image/"
	docker build -q --platform "$platform" --target prebuilt -t "$image:v$version" -f Dockerfile \
		--label "org.opencontainers.image.version=v$version" --label "org.opencontainers.image.revision=$commit" \
		"$work/image" >/dev/null
	docker save "$image:v$version" | gzip -n >"$work/out/$name.image.tar.gz"
	docker rmi "$image:v$version" >/dev/null # the next platform takes the same name
done

chart=deploy/helm/lockstep
copy "$work" $chart
sed -e "s/^version: .*/version: $version/" -e "s/^appVersion: .*/appVersion: v$version/" \
	$chart/Chart.yaml >"$work/$chart/Chart.yaml"
sed "s,^  repository: .*,  repository: $image," $chart/values.yaml >"$work/$chart/values.yaml"
pack "lockstep-$version.tgz" "$work/deploy/helm" lockstep

# An earlier release in the directory is replaced only now that this one is complete.
cd "$work/out"
if command -v sha256sum >/dev/null; then sha256sum lockstep*; else shasum -a 256 lockstep*; fi >checksums.txt
mkdir -p "$out"
if [ -f "$out/checksums.txt" ]; then
	while read -r _ file; do
		if [[ $file == lockstep[-_]* && $file != */* ]]; then rm -f "$out/$file"; fi
	done <"$out/checksums.txt"
fi
say "v$version is in $out:"
ls
mv ./* "$out/"
