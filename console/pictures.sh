#!/bin/sh
# Makes the pictures of the README and the manual again: starts the demo, and looks at its console.
# The machine needs a font with Chinese characters.
set -eu
cd "$(dirname "$0")/.."

port=${1:-18850}
output=$(mktemp)
PHAROS_LANGUAGE=en ./pharos demo --port "$port" >"$output" &
demo=$!
trap 'kill "$demo"; wait "$demo"; rm -f "$output"' EXIT
until grep -q 'Ctrl-C' "$output"; do
    kill -0 "$demo"
    sleep 1
done
cd console
PHAROS_PASSWORD=$(sed -n 's/.*, password //p' "$output") \
    PHAROS_NODES="[{\"url\":\"http://127.0.0.1:$port/nacos/\",\"pid\":0}]" npm run test:browser pictures
