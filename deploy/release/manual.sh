#!/usr/bin/env bash
# Copies the manual, and the files that an operator needs with it, into a release's directory:
#
#   manual.sh DIRECTORY
#
# A link to a file that the release lacks becomes text that names the file's path in the sources.
# It can't become a URL, because the sources have no public address.
set -euo pipefail

out=$(cd "${1:?usage: manual.sh DIRECTORY}" && pwd)
cd "$(dirname "$0")/../.."
files=(LICENSE README.md CHANGELOG.md SECURITY.md docs kv/kvpb/kv.proto deploy/systemd
	deploy/prometheus/{prometheus,rules}.yml deploy/grafana/provisioning/dashboards/lockstep.json)
git ls-files -z "${files[@]}" | tar -chf - --null -T - | tar -xf - -C "$out"

git ls-files "${files[@]}" | grep '\.md$' | xargs grep -Ho ']([^)#]*' | sort -u | while IFS= read -r match; do
	page=${match%%:*} link=${match#*\(}
	if [[ $page == */* ]]; then target=${page%/*}/$link; else target=$link; fi
	# What is not in the sources is a URL, or code that looks like a link.
	if [ ! -e "$target" ] || [ -e "$out/$target" ]; then continue; fi

	path=${link##*../} # the link leaves docs, so it passes through the root
	destination="\(${link//./[.]}(#[^)]*)?\)"
	text=$(sed -E -e "s|\[\`$path\`\]$destination|\`$path\` (in the sources)|g" \
		-e "s|\[([^][]*)\]$destination|\1 (\`$path\` in the sources)|g" "$out/$page")
	printf '%s\n' "$text" >"$out/$page"
done
