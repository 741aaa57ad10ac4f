# Does the work of ./pharos test: selects the suites, builds them, runs them, and adds up the counts.
# A suite is a module below server/, or a part of testkit that a file in testkit/parts defines.
# The script pharos reads this file with `.`.
# shellcheck shell=sh
cd "$TOP" || exit

TAGS='!pending & !all'
REPEAT_FLAGS=
export RESULTS TAGS REPEAT_FLAGS
# The slowest modules come first, so that no core is idle at the end.
MODULES='node cluster api cli core service support remote storage spi runner'
PARTS=$(basename -s .txt testkit/parts/*.txt | grep -vx main | xargs)

# ---- the command line; afterwards, "$@" has only the -D flags ----

tier=main suites='' tests='' previous='' for_maven=no
for word do
    shift
    [ "$previous" != --minutes ] || word=--minutes=$word
    previous=$word
    case $word in
        --help | -h) usage && exit ;;
        --minutes) ;;
        --minutes= | --minutes=0* | --minutes=*[!0-9]*)
            wrong "--minutes: '{value}' (expected: a whole number above 0)" -- value "${word#*=}"
            ;;
        --minutes=*) tier=faults tests=LongRunFaultIT && set -- "$@" "-Dminutes=${word#*=}" ;;
        --all | --clients | --faults | --quick | --system) tier=${word#--} ;;
        -Dtest=*) tests=${word#*=} ;;
        -D*) set -- "$@" "$word" ;;
        -*) for_maven=yes && set -- "$@" "$word" ;;
        [[:upper:]*]*) tests=$tests${tests:+,}$word ;;
        *)
            word=$(basename "$word")
            case "$for_maven $MODULES $PARTS main testkit " in
                yes*) if [ -d "server/$word" ]; then set -- "$@" ":$word"; else set -- "$@" "$previous"; fi ;;
                *" $word "*) suites="$suites $word" ;;
                *) wrong "unknown module or part: {name} (expected: {names})" -- name "$word" names "$MODULES $PARTS" ;;
            esac
            ;;
    esac
done
[ "$previous" != --minutes ] || wrong "--minutes: a value is missing"

find_java
if [ $for_maven = yes ]; then
    unknown=$(.mvn/run "$@" --version 2>&1 | sed -n 's/^Unable to parse command line options: //p')
    [ -z "$unknown" ] || wrong "$unknown"
    [ "$tier$suites" = main ] || wrong "a module or a flag such as --all can be combined only with -D flags"
    PATH=$(testkit/programs.sh) exec .mvn/run package "$@" ${tests:+"-Dtest=$tests"}
fi

# ---- the suites ----

# Prints the modules that contain the classes in $tests.
modules_of_tests() {
    say "$tests" | tr , '\n' | while read -r test; do
        find server/*/src/test testkit/src/test testkit/runner/src/test -name "${test%%#*}.java" | grep . ||
            wrong "there is no test class {name}" -- name "${test%%#*}"
    done >"$RESULTS/classes" || exit
    sed 's:/src/.*::; s:.*/::' "$RESULTS/classes" | sort -u | xargs
}

RESULTS=$PWD/target/tests/$tier
tables='testkit/target/clients.txt testkit/target/fault-run/table.md'
# shellcheck disable=SC2086 # a list
rm -rf "$RESULTS" $tables
mkdir -p "$RESULTS"
[ -z "$tests" ] || [ -n "$suites" ] || suites=$(modules_of_tests)
for flag do REPEAT_FLAGS="$REPEAT_FLAGS $(typed "$flag")"; done
profile='' at_once=3
case $tier in
    main) : "${suites:=main $MODULES}" ;;
    system) : "${suites:=system}" ;;
    quick) "$TOP/pharos" check && : "${suites:=repository $MODULES}" || exit ;;
    clients)
        : "${suites:=testkit}" "${tests:=*ClientIT}"
        profile=-Pclients REPEAT_FLAGS=" --clients$REPEAT_FLAGS"
        set -- -Dtests.clients=true "$@"
        ;;
    all | faults)
        : "${suites:=$MODULES $PARTS}"
        profile=-Pall REPEAT_FLAGS=" --all$REPEAT_FLAGS" TAGS='!pending' at_once=1
        [ "$tier" = all ] || TAGS="$TAGS & all"
        # Runs fewer classes at once, because many long tests begin quietly and later use all cores.
        pool=junit.jupiter.execution.parallel.config.fixed
        set -- -Dtests.long=true -XX:TieredStopAtLevel=4 "-D$pool.parallelism=5" "-D$pool.max-pool-size=5" "$@"
        ;;
esac

# ---- the build ----

projects=:runner databases=
for suite in $suites; do
    case " $MODULES " in
        *" $suite "*) projects=$projects,:$suite ;;
        *)
            # Two parts of testkit cannot run at once, because they share its target folder.
            [ -z "$databases" ] || at_once=1
            [ "$suite$databases" = main ] && databases=mariadb || databases='mariadb postgresql'
            ;;
    esac
done
# The tests of a missing program are skipped, or fail in CI.
# shellcheck disable=SC2086 # a list
path=$(testkit/programs.sh $databases) || :
PATH=${path:-$PATH}
phrase "building; the output of Maven and of the tests goes to target/tests"
if [ -n "$databases" ]; then
    projects='!bench,!:checks'
    build_console
fi
if ! .mvn/run -T1C -pl "$projects" -am $profile -DskipTests package dependency:build-classpath \
    -DexcludeTypes=pom -Dmdep.outputFile=target/test.classpath >"$RESULTS/maven.log" 2>&1; then
    grep -E '^\[(ERROR|WARNING)\]' "$RESULTS/maven.log" | head -n 30 >&2
    die "the build failed; the full output is in {log}" -- log "$RESULTS/maven.log"
fi

# ---- the tests ----

result=0
say "$suites" | xargs -n 1 -P $at_once testkit/suite.sh "-Dtest=${tests:-*}" "$@" || result=1
for table in $tables; do [ ! -f "$table" ] || cat "$table"; done
awk '{ passed += $1; failed += $3; skipped += $5 }
    END { printf "%d passed, %d failed, %d skipped\n", passed, failed, skipped; exit !(passed + failed + skipped) }' \
    "$RESULTS"/*.counts || die "no test was selected; check the names, and add --all for a long test"
# Fails if a named class did not run, even though other classes did.
say "$tests" | tr , '\n' | sed 's/#.*//; /[*]/d; /^$/d' | while read -r class; do
    grep -q " $class\$" "$RESULTS"/*.times || grep -q "^skipped $class:" "$RESULTS"/*.log ||
        die "{name} did not run; check the name, and add --all for a long test" -- name "$class"
done || result=1
exit $result
