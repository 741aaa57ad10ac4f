#!/bin/sh
# Measures the branch coverage of the main tests with JaCoCo, and mutates the pure rules with PIT.
# usage: testkit/coverage.sh [branches | mutants]      The default is both. Reports go to target/coverage.
set -eu
cd "$(dirname "$0")/.."
JAVA_HOME=$(./pharos jdk)
export JAVA_HOME
out=$PWD/target/coverage
mkdir -p "$out"

# Each line has the module of the tests, the mutated classes, and the tests.
RULES='
core *.RetentionRule,*.contact.Evidence *.RetentionRuleTest,*.ExpiryCheckTest
core *.hold.Hold,*.hold.HoldView,*.hold.HoldState *.HoldStateTest
storage *.FailoverRule *.FailoverRuleTest
api *.AccessTable *.AccessRowsTest
service *.config.Timeline *.TimelineTest,*.PastStatesTest
service *.config.Rollback *.RollbackFieldsTest
support *.WaitRule *.WaitRuleTest
'

.mvn/run -q -f testkit/coverage/pom.xml dependency:build-classpath "-Dmdep.outputFile=$out/tools" >"$out/maven.log" 2>&1 ||
    { cat "$out/maven.log" && exit 1; }
tools=$(cat "$out/tools")

branches() {
    rm -f "$out/jacoco.exec"
    agent=$(tr : '\n' <"$out/tools" | grep 'jacoco.agent')
    TEST_AGENT="-javaagent:$agent=destfile=$out/jacoco.exec,includes=dev.pharos.*" ./pharos test
    for classes in server/*/target/classes; do
        module=$(basename "${classes%/target/classes}")
        "$JAVA_HOME/bin/java" -cp "$tools" org.jacoco.cli.internal.Main report "$out/jacoco.exec" --quiet \
            --classfiles "$classes" --sourcefiles "server/$module/src/main/java" \
            --html "$out/$module" --csv "$out/$module.csv"
        awk -F, -v module="$module" 'NR > 1 { missed += $6; covered += $7 }
            END { printf "%-8s %3.0f %% of %d branches\n", module, 100 * covered / (missed + covered), missed + covered }' \
            "$out/$module.csv"
    done
}

mutants() {
    ./pharos test "$(echo "$RULES" | awk 'NF { print $3 }' | tr -d '*.' | paste -s -d , -)"
    code=$(printf '%s,' "$PWD"/server/*/target/classes)
    runner=$(cat testkit/runner/target/test.classpath)
    echo "$RULES" | while read -r module classes tests; do
        [ -n "$module" ] || continue
        target=$PWD/server/$module/target
        report=$out/mutants/$(echo "$classes" | sed 's/,.*//; s/.*\.//')
        "$JAVA_HOME/bin/java" -cp "$tools:$runner" org.pitest.mutationtest.commandline.MutationCoverageReport \
            --classPath "$code$target/test-classes,$(tr : , <"$target/test.classpath")" \
            --mutableCodePaths "${code%,}" --sourceDirs "$(printf '%s,' server/*/src/main/java)" \
            --targetClasses "$classes" --targetTests "$tests" --threads 2 \
            --outputFormats HTML,CSV --reportDir "$report" >"$out/pit.log" 2>&1 </dev/null ||
            { tail -n 20 "$out/pit.log" && exit 1; }
        awk -F, -v rule="${report##*/}" '/SURVIVED|NO_COVERAGE/ { left++; print "    survived: " $1 ":" $5, $4 }
            END { printf "%s: %d of %d mutants survived\n", rule, left, NR }' "$report/mutations.csv"
    done
}

case ${1:-both} in
    branches) branches ;;
    mutants) mutants ;;
    both) branches && mutants ;;
    *) echo "usage: testkit/coverage.sh [branches | mutants]" >&2 && exit 2 ;;
esac
