#!/bin/sh
# Builds the web console into dist/ if its sources have changed; the server's jar takes it from there.
# If the machine has no Node.js that is new enough, testkit/programs.sh fetches one.
set -eu
cd "$(dirname "$0")"

# The checks generate openapi.d.ts and texts.d.ts, which the build does not read.
changed() {
    [ ! -f dist/index.html ] ||
        [ -n "$(find catalogues.js index.html licenses.ts package-lock.json vite.config.ts public src -newer dist/index.html \
            ! -path src/api ! -path src/i18n ! -name openapi.d.ts ! -name texts.d.ts | head -n 1)" ]
}

changed || exit 0
if ! path=$(../testkit/programs.sh nodejs); then
    cat ../target/fetch-nodejs.log >&2
    exit 1
fi
PATH=$path
if [ ! -f node_modules/.package-lock.json ] ||
    [ -n "$(find package-lock.json -newer node_modules/.package-lock.json)" ]; then
    npm ci --no-audit --no-fund --prefer-offline
fi
npm run build
# Maven only adds files there.
rm -rf ../server/api/target/classes/console
