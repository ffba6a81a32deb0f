# The Debian package. release.sh runs nfpm in a directory that has the files of the archive.
name: lockstep
version: ${version}
arch: ${arch}
section: database
priority: optional
# Debian demands an address, and the project has none.
maintainer: The Lockstep Authors <none@lockstep.invalid>
homepage: https://github.com/lockstepdb/lockstep
depends: [passwd] # for groupadd
description: |-
  Linearizable key-value store, replicated by Raft
  One binary is the node, its client, a deterministic simulator, a fault
  injector, a linearizability checker and a benchmark.

  The service does not start by itself: write /etc/lockstep/lockstep.yaml first.
contents:
  - {src: lockstep, dst: /usr/bin/lockstep}
  - {src: lockstep.service, dst: /usr/lib/systemd/system/lockstep.service}
  - {dst: /etc/lockstep, type: dir}
  - {src: completions/lockstep.bash, dst: /usr/share/bash-completion/completions/lockstep}
  - {src: completions/lockstep.zsh, dst: /usr/share/zsh/vendor-completions/_lockstep}
  - {src: completions/lockstep.fish, dst: /usr/share/fish/vendor_completions.d/lockstep.fish}
  - {src: man/*, dst: /usr/share/man/man1/}
  - {src: "*.md", dst: /usr/share/doc/lockstep/}
  - {src: docs, dst: /usr/share/doc/lockstep/docs, type: tree}
  - {src: deploy, dst: /usr/share/doc/lockstep/deploy, type: tree}
  - {src: kv, dst: /usr/share/doc/lockstep/kv, type: tree}
  - {src: ../changelog.gz, dst: /usr/share/doc/lockstep/changelog.gz}
  - {src: THIRD_PARTY_LICENSES, dst: /usr/share/doc/lockstep/THIRD_PARTY_LICENSES}
  - {src: lockstep.example.yaml, dst: /usr/share/doc/lockstep/examples/lockstep.yaml}
  - {src: LICENSE, dst: /usr/share/doc/lockstep/copyright}
  - {src: LICENSE, dst: /usr/share/doc/lockstep/LICENSE} # the README links to this name
scripts:
  postinstall: ../postinstall.sh
  preremove: ../preremove.sh
