#!/bin/sh
# Builds the web console into dist/ if its sources have changed; the server's jar takes it from there.
# Without a Node.js that is new enough, Maven fetches one into target/.
set -eu
cd "$(dirname "$0")"

FETCHED=v22.22.0

is_new_enough() {
    node -e '
        const [major, minor] = process.versions.node.split(".").map(Number);
        process.exit((major === 20 && minor >= 19) || (major === 22 && minor >= 12) || major > 22 ? 0 : 1);
    ' 2>/dev/null && command -v npm >/dev/null
}

# The checks generate openapi.d.ts, which the build does not read.
changed() {
    [ ! -f dist/index.html ] ||
        [ -n "$(find index.html licenses.ts package-lock.json vite.config.ts public src -newer dist/index.html \
            ! -path src/api ! -name openapi.d.ts | head -n 1)" ]
}

changed || exit 0
if ! is_new_enough; then
    PATH=$PWD/target/node:$PATH
    if ! is_new_enough; then
        ../.mvn/run -q -N com.github.eirslett:frontend-maven-plugin:1.15.4:install-node-and-npm \
            "-DnodeVersion=$FETCHED" -DinstallDirectory=console/target
    fi
fi
if [ ! -f node_modules/.package-lock.json ] ||
    [ -n "$(find package-lock.json -newer node_modules/.package-lock.json)" ]; then
    npm ci --no-audit --no-fund --prefer-offline
fi
npm run build
# Maven only adds files there.
rm -rf ../server/target/classes/console
