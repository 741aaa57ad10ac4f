#!/bin/sh
# usage: testkit/suite.sh [JVM_FLAG...] SUITE
# Runs the built tests of a module, or of a part of testkit. run.sh sets the variables.
set -eu
TOP=$PWD
for suite do :; done
count=$#
for flag do
    shift
    count=$((count - 1))
    [ $count = 0 ] || set -- "$@" "$flag"
done
case $suite in
    testkit) module=testkit part= ;;
    system) module=testkit part='!main' ;;
    runner) module=testkit/runner part= ;;
    *) if [ -d "server/$suite" ]; then module=server/$suite part=; else module=testkit part=$suite; fi ;;
esac
cd "$module"
runner=$TOP/testkit/runner/target
classpath=$PWD/target/test-classes:$PWD/target/classes:$(cat target/test.classpath)
result=0
# Tests that run the scripts expect English, whatever the contributor's locale is.
PHAROS_LANGUAGE=en "$JAVA_HOME/bin/java" "@$TOP/testkit/jvm.args" ${TEST_AGENT:+"$TEST_AGENT"} "-Dtests.part=$part" \
    "-Dtests.slow=$TOP/testkit/slow-classes.txt" "$@" \
    -cp "$classpath:$runner/classes:$(cat "$runner/test.classpath")" dev.pharos.testkit.runner.SuiteMain \
    "$suite" "$RESULTS" "$TAGS" "$REPEAT_FLAGS" 2>"$RESULTS/$suite.log" || result=1
if [ ! -f "$RESULTS/$suite.counts" ]; then
    echo "FAILED  $suite: the JVM ended before the tests had finished"
    tail -n 20 "$RESULTS/$suite.log"
    echo '0 passed, 1 failed, 0 skipped' >"$RESULTS/$suite.counts"
    result=1
fi
exit $result
