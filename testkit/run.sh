#!/bin/sh
# usage: testkit/run.sh [MAVEN_FLAG...]
# Does the work of ./pharos test: fetches the databases, builds, runs the tests, and counts them.
set -eu
cd "$(dirname "$0")/.."
BIN=$PWD/bin
# shellcheck source=bin/common.sh
. bin/common.sh

# summarize [named]: prints the counts, and with an argument also the skipped and the failed tests.
# It reads the XML reports, because Surefire's text reports omit classes that only have nested tests.
summarize() {
    find server/*/target testkit/target -maxdepth 2 -path '*/target/surefire-reports/TEST-*.xml' -exec cat {} + |
        awk -v named="${1:-}" -f testkit/summary.awk
}

# Prints the counts once a minute. The sleep must not keep the output open after the run has ended.
show_progress() {
    minutes=0
    while sleep 60 >/dev/null 2>&1 && kill -0 $$ 2>/dev/null; do
        minutes=$((minutes + 1))
        phrase "progress after {minutes} min ({counts})" -- minutes "$minutes" counts "$(summarize)"
    done
}

case " $* " in
    *' -Pquick '*) databases= ;;
    *) databases='mariadb postgresql' ;;
esac
# A list of names, therefore not quoted. The tests of a missing program are skipped, or fail in CI.
# shellcheck disable=SC2086
path=$(testkit/programs.sh $databases) || :
PATH=${path:-$PATH}

phrase "building and testing; all main tests take 15 to 25 minutes on two cores"
# Otherwise reports of deleted tests would be counted.
tables='testkit/target/clients.txt testkit/target/fault-run/table.md'
# shellcheck disable=SC2086
rm -rf server/*/target/surefire-reports testkit/target/surefire-reports $tables
show_progress &
progress=$!
trap 'kill $progress 2>/dev/null || :' EXIT
trap 'exit 130' INT TERM
result=0
.mvn/run verify "$@" || result=$?
kill $progress
for table in $tables; do [ ! -f "$table" ] || cat "$table"; done
[ $result = 0 ] || phrase "the run has failed, and it stops at the first module that fails; see Maven's errors" \
    "above"
summarize named
exit $result
