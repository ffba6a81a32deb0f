#!/bin/sh
# Stops the node when the package is removed, but not when it is upgraded. Data and settings remain.
set -e
if [ "$1" = remove ] && [ -z "${DPKG_ROOT:-}" ] && [ -d /run/systemd/system ]; then
	systemctl disable --now lockstep
fi
