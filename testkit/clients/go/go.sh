#!/bin/sh
# Runs go with settings that save a third of the time to compile the SDKs: no optimization, no debug
# information, no C, few garbage collections. Go's cache only serves commands with the same settings.
export GOFLAGS="${GOFLAGS:-} '-gcflags=all=-N -l -dwarf=false' -ldflags=-s" CGO_ENABLED=0 GOGC=800
export GOTOOLCHAIN=local # no download of another Go
exec go "$@"
