# Shared functions of ./pharos and the scripts in bin/, which include this file with `.`: find Java;
# start, find and stop a node. BIN is the folder of this file.
# shellcheck shell=sh

RUNTIME= # folder of the Java runtime in the distribution, if it has one
NEEDS_JAVA=25
NO_MEMORY='insufficient memory\|Could not allocate\|Could not reserve\|Failed to reserve'
NO_MEMORY=$NO_MEMORY'\|Failed to map\|Not enough space\|Cannot allocate memory\|create native thread'
ADDRESS_LEAST_MB=2560
FILES_LEAST=128
READY_SECONDS=180
STOP_SECONDS=60

say() { printf '%s\n' "$*"; }

# The first variable that is set selects the language, as in the class TerminalLanguage. A locale
# with another encoding than UTF-8 gets English, because its terminal would garble a translation.
LANGUAGE_CODE=${PHAROS_LANGUAGE:-${LC_ALL:-${LC_MESSAGES:-${LANG:-}}}}
case $LANGUAGE_CODE in
    *.[uU][tT][fF]*) ;;
    *.*) LANGUAGE_CODE=en ;;
esac
LANGUAGE_CODE=${LANGUAGE_CODE%%[!a-zA-Z]*}
case $LANGUAGE_CODE in
    [A-Z][A-Z]) LANGUAGE_CODE=$(say "$LANGUAGE_CODE" | tr '[:upper:]' '[:lower:]') ;;
esac
CATALOGUE=${BIN:-bin}/translations/$LANGUAGE_CODE.po
[ -r "$CATALOGUE" ] || LANGUAGE_CODE=en

# translate TEXT: prints the translation of an English text, or that text if it has no translation.
translate() {
    [ "$LANGUAGE_CODE" != en ] || { say "$1"; return; }
    TEXT=$1 LC_ALL=C awk '
        function finish() {
            if (part["msgid"] == ENVIRON["TEXT"] && !part["fuzzy"]) found = part["msgstr"]
            split("", part); keyword = ""
        }
        { sub(/^\357\273\277/, ""); sub(/[ \t\r]+$/, "") }
        /^$/ || (keyword == "msgstr" && /^(#|msgid)/) { finish() }
        /^#,.*fuzzy/ { part["fuzzy"] = 1 }
        /^msg/ { keyword = $1 }
        /^(msg[a-z]* )?"/ {
            sub(/^[^"]*"/, ""); sub(/"$/, ""); gsub(/\\n/, "\n"); gsub(/\\"/, "\"")
            part[keyword] = part[keyword] $0
        }
        END { finish(); print found == "" ? ENVIRON["TEXT"] : found }' "$CATALOGUE"
}

# phrase ENGLISH... [-- NAME VALUE...]: prints a line in the user's language, with each value in the
# place of its {NAME}. The English parts are joined with spaces.
phrase() (
    # In a GBK locale, bash would take a brace for a part of the character before it.
    unset LC_ALL LC_CTYPE LANG
    text=
    while [ $# -gt 0 ] && [ "$1" != -- ]; do
        text=$text${text:+ }$1
        shift
    done
    text=$(translate "$text")
    while [ $# -gt 1 ] && [ "${text#*\{*\}}" != "$text" ]; do
        printf '%s' "${text%%\{*}"
        text=${text#*\{}
        print_value "${text%%\}*}" "$@"
        text=${text#*\}}
    done
    say "$text"
)

# print_value NAME -- NAME VALUE...: prints the value of a placeholder. Other braces stay as they are.
print_value() {
    name=$1
    shift 2
    while [ $# -gt 0 ] && [ "$1" != "$name" ]; do shift 2; done
    printf '%s' "${2-"{$name}"}"
}

# paragraphs -- [NAME VALUE...]: like phrase, for a text of several lines on standard input.
paragraphs() { phrase "$(cat)" "$@"; }

# Reports an error in one line, with cause and remedy; also in START_OUT, if it is set. It takes the
# same arguments as phrase.
die() {
    set -- "$(phrase "$@")"
    printf 'pharos: %s\n' "$*" >&2
    if [ -n "${START_OUT:-}" ]; then
        printf 'pharos: %s\n' "$*" 2>/dev/null >>"$START_OUT" || :
    fi
    exit 1
}

# no_folder DIR FLAG: reports a folder that cannot be created or written; FLAG selects another one.
no_folder() {
    die "the folder {folder} cannot be written (folder-not-writable; remedy: make sure that it is a folder that" \
        "this user can write to, or select another folder with {flag})" -- folder "$1" flag "$2"
}

# no_room DIR: reports a folder in which files can be created but not written.
no_room() {
    rm -f "$said"
    die "nothing can be written in {folder}: probably the disk is full (disk-full; remedy: free space on that" \
        "disk, but do not delete files in the data folder; df {quoted} shows the free space)" \
        -- folder "$1" quoted "$(typed "$1")"
}

# Quotes a word for the shell, if necessary.
typed() {
    case $1 in
        *[!A-Za-z0-9_/.,:=+@%-]*) printf "'%s'\n" "$(printf '%s' "$1" | sed "s/'/'\\\\''/g")" ;;
        *) say "$1" ;;
    esac
}

absolute() {
    case $1 in
        /*) path=$1 ;;
        *) path=$PWD/$1 ;;
    esac
    if [ -d "$path" ]; then
        path=$(CDPATH='' cd -- "$path" && pwd -P)
    fi
    say "$path"
}

# ---- the Java ----

# Prints the feature version of the Java in a folder, from its release file; nothing if there is none.
# JAVA_TOOL is the tool that it must have: java, or javac for builds.
java_version() {
    [ -x "$1/bin/${JAVA_TOOL:-java}" ] && [ -r "$1/release" ] || return 0
    sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$1/release"
}

is_java() {
    version=$(java_version "$1")
    [ -n "$version" ] && [ "$version" -ge "$NEEDS_JAVA" ]
}

# Prints the folder of the Java on the PATH, with links resolved.
java_on_path() {
    tool=$(command -v "${JAVA_TOOL:-java}") || return 0
    dirname "$(dirname "$(readlink -f "$tool")")"
}

# Sets JAVA_HOME. If the Java in JAVA_HOME was too old, PASSED_OVER is a line about it. The order is
# PHAROS_JAVA_HOME, the runtime in the distribution, JAVA_HOME, PATH, then the usual folders.
find_java() {
    PASSED_OVER=
    if [ -n "${PHAROS_JAVA_HOME:-}" ]; then
        is_java "$PHAROS_JAVA_HOME" ||
            die "PHAROS_JAVA_HOME is {folder} (expected: the folder of a JDK {version} or newer)" \
                -- folder "$PHAROS_JAVA_HOME" version "$NEEDS_JAVA"
        JAVA_HOME=$PHAROS_JAVA_HOME
        export JAVA_HOME
        return
    fi
    found=${JAVA_HOME:-}
    for home in "$RUNTIME" "${JAVA_HOME:-}" "$(java_on_path)" /usr/lib/jvm/* \
        /usr/local/openjdk* /opt/* /opt/java/* "${HOME:-}"/.sdkman/candidates/java/* \
        "${HOME:-}"/.jdks/* /Library/Java/JavaVirtualMachines/*/Contents/Home \
        /opt/homebrew/opt/openjdk*; do
        if [ -n "$home" ] && is_java "$home"; then
            if [ -n "$found" ] && [ "$home" != "$found" ] && [ "$home" != "$RUNTIME" ]; then
                # explain_failure recognizes this line by its first word.
                PASSED_OVER=$(phrase "JAVA_HOME is {found} (expected: the folder of a JDK {version} or newer):" \
                    "this node runs on the Java in {home} instead" \
                    -- found "$found" version "$NEEDS_JAVA" home "$home")
            fi
            JAVA_HOME=$home
            export JAVA_HOME
            return
        fi
    done
    installation=$(jdk_installation)
    note=${found:+$(phrase " (JAVA_HOME is {found})" -- found "$found")}
    die "no JDK {version} or newer found{note}: set PHAROS_JAVA_HOME, or install one with: {installation}" \
        -- version "$NEEDS_JAVA" note "$note" installation "$installation"
}

# Prints the command that installs a JDK 25 on this system. Where the system has no package of it, that
# unpacks Temurin into a folder that find_java searches.
jdk_installation() {
    sudo=
    [ "$(id -u)" = 0 ] || sudo='sudo '
    if [ "$(uname -s)" = Darwin ]; then
        say 'brew install --cask temurin@25'
    elif apt-cache show openjdk-25-jdk-headless 2>/dev/null | grep -q '^Package: '; then
        say "${sudo}apt-get install openjdk-25-jdk-headless"
    elif dnf -q --cacheonly list java-25-openjdk-devel >/dev/null 2>&1; then
        say "${sudo}dnf install java-25-openjdk-devel"
    elif command -v apk >/dev/null; then
        say "${sudo}apk add openjdk25-jdk"
    else
        processor=$(uname -m | sed 's/^x86_64$/x64/')
        say "mkdir -p ~/.jdks && curl -fL" \
            "https://api.adoptium.net/v3/binary/latest/25/ga/linux/$processor/jdk/hotspot/normal/eclipse |" \
            "tar -xz -C ~/.jdks"
    fi
}

# ---- a running node ----

# A node is identified by its data folder, DATA, whose lock file contains the pid. The file of a killed
# node remains, and its pid may belong to another process now. So the pid only counts if the command
# line of the process contains this folder.
running_pid() {
    pid=$(sed -n 's/^pid \([0-9][0-9]*\).*/\1/p' "$DATA/pharos.lock" 2>/dev/null) || return 1
    [ -n "$pid" ] && is_node "$pid" && say "$pid"
}

is_node() {
    if [ -d /proc/self ]; then
        { tr '\0' '\n' <"/proc/$1/cmdline"; } 2>/dev/null | grep -Fxq -- "--data=$DATA"
    else
        ps -o args= -p "$1" 2>/dev/null | grep -Fq -- "--data=$DATA"
    fi
}

# Prints the line that the node has written about itself: its pid, and its addresses once it is ready.
told() { head -n 1 "$DATA/pharos.lock" 2>/dev/null || :; }

# Prints the same line in the user's language.
told_to_user() {
    told | sed -e "s/^pid /$(phrase "pid ")/" \
        -e "s/, http /$(phrase ", http ")/" \
        -e "s/, grpc /$(phrase ", grpc ")/"
}

# Prints all JVM flags from the environment.
said_to_jvm() {
    say "${PHAROS_JAVA_OPTS:-} ${CUSTOM_NACOS_MEMORY:-} ${JAVA_OPT:-} ${JAVA_OPTS:-} ${JAVA_OPT_EXT:-}"
}

# Prints the options that every JVM reads by itself. The command line overrides most of them.
said_to_every_jvm() {
    say "${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}"
}

# Prints each word of the input on its own line. Quotes group words as they do for Java, and are kept.
split_words() { LC_ALL=C grep -oE "([^[:space:]\"']|\"[^\"]*\"|'[^']*')+" || :; }

# split_options TEXT: prints each JVM option on its own line. Replaces a file of options by its content.
split_options() {
    say "$1" | split_words | while IFS= read -r option; do
        case $option in
            @* | -XX:VMOptionsFile=*)
                option=${option#-XX:VMOptionsFile=}
                sed 's/^#.*//; s/[[:space:]]#.*//' "$(say "${option#@}" | tr -d "\"'")" 2>/dev/null | split_words
                ;;
            *) say "$option" ;;
        esac
    done
}

# cli_options TEXT: prints the JVM options that suit the command line, such as trust stores and memory
# limits. Collectors, agents, JMX and logs would conflict with its own flags or with the running node.
cli_options() {
    split_options "$1" | while IFS= read -r option; do
        case ${option#[\"\']} in
            -XX:MaxRAM* | -XX:MaxHeapSize=* | -XX:?UseContainerSupport | -XX:UseSVE=* | -XX:UseAVX=*) ;;
            -XX:* | -Xm[sn]* | -Xlog* | -verbose* | -Dcom.sun.management*) continue ;;
            -agent* | -javaagent* | -Xrun* | -Xdebug) continue ;;
        esac
        printf '%s ' "$option"
    done
}

# Removes the node's options from the variables that every JVM reads.
keep_cli_options() {
    JAVA_TOOL_OPTIONS=${JAVA_TOOL_OPTIONS:+$(cli_options "$JAVA_TOOL_OPTIONS")}
    JDK_JAVA_OPTIONS=${JDK_JAVA_OPTIONS:+$(cli_options "$JDK_JAVA_OPTIONS")}
    _JAVA_OPTIONS=${_JAVA_OPTIONS:+$(cli_options "$_JAVA_OPTIONS")}
    # Java prints a notice even for an empty variable.
    [ -n "$JAVA_TOOL_OPTIONS" ] || unset JAVA_TOOL_OPTIONS
    [ -n "$JDK_JAVA_OPTIONS" ] || unset JDK_JAVA_OPTIONS
    [ -n "$_JAVA_OPTIONS" ] || unset _JAVA_OPTIONS
}

# Prints the flags for the heap size, from the variables of Nacos' container image. Without a limit the
# JVM may use a quarter of the memory of the machine or container, but at least the initial heap size,
# which is therefore 256 MB, unless initial_heap_flag sets another size. With ulimit -v the heap is small,
# because the JVM would otherwise leave no addresses for classes.
memory_flags() {
    first=${JVM_XMS:-$(said_to_jvm | tr ' ' '\n' | sed -n 's/^-Xms//p' | tail -n 1)}
    say "${JVM_XMS:+-Xms$JVM_XMS} ${JVM_XMN:+-Xmn$JVM_XMN} ${JVM_MS:+-XX:MetaspaceSize=$JVM_MS}" \
        "${JVM_MMS:+-XX:MaxMetaspaceSize=$JVM_MMS}"
    case $(said_to_jvm) in
        *-Xmx* | *-XX:MaxHeapSize* | *-XX:MaxRAMPercentage*) return ;;
    esac
    least=$first
    [ "$(kilobytes "$first")" -gt 256000 ] || least=256m
    most=${JVM_XMX:-}
    [ -n "$most" ] || [ "$(addresses)" = unlimited ] || most=$least
    if [ -n "$most" ]; then
        # with a smaller heap the JVM refuses to start, and reports the reason below
        [ -n "$first${JVM_XMN:-}" ] || [ "$(kilobytes "$most")" -lt 32000 ] || say -Xms32m -XX:NewSize=21m
        say "-Xmx$most"
    else
        case $(said_to_every_jvm) in
            *-Xmx* | *-XX:MaxHeapSize*) return ;;
        esac
        [ -n "$first" ] || say -XX:MinHeapSize=32m
        say "-XX:InitialHeapSize=$least"
    fi
}

# Prints the limit of a process's address space in kilobytes. ulimit -v is not in POSIX, but common
# shells have it; in others the limit is unknown and not considered.
addresses() {
    # shellcheck disable=SC3045
    ulimit -v 2>/dev/null || say unlimited
}

# kilobytes SIZE: converts a size in the format of JVM flags, approximately; 0 if it is invalid.
kilobytes() {
    case $1 in
        *[0-9][kK]) size=${1%[kK]} ;;
        *[0-9][mM]) size=${1%[mM]}000 ;;
        *[0-9][gG]) size=${1%[gG]}000000 ;;
        *[0-9][tT]) size=${1%[tT]}000000000 ;;
        *) size=${1%???} ;;
    esac
    case $size in
        '' | *[!0-9]*) size=0 ;;
    esac
    say "$size"
}

# Up to 512 MB the serial collector needs the least memory, and its pauses are short. G1 keeps pauses
# short in larger heaps. Both return memory to the system when an idle node requests a collection, the
# serial one at once.
collector_flag() {
    if split_options "$(said_to_every_jvm)" | grep -q -e '-XX:+Use.*GC$'; then
        return
    fi
    limit=
    for word in $(memory_flags) $(said_to_jvm); do
        case $word in
            -XX:+Use*GC) return ;;
            -Xmx*) limit=$(kilobytes "${word#-Xmx}") ;;
        esac
    done
    if [ -n "$limit" ] && [ "$limit" -le 512000 ]; then
        say -XX:+UseSerialGC -XX:-ShrinkHeapInSteps -XX:MaxHeapFreeRatio=50
    else
        # With the default ratio G1 grows a small heap as soon as it collects for 1 % of the time.
        say -XX:+UseG1GC -XX:+ExplicitGCInvokesConcurrent -XX:MaxHeapFreeRatio=50 -XX:GCTimeRatio=1
        # Room for what a start allocates, so that it needs no collection; more would only make an idle
        # node larger.
        [ -n "${JVM_XMN:-}" ] || say -XX:NewSize=20m
    fi
}

# Prints the size of this node's snapshot in bytes, without its history files.
snapshot_bytes() {
    bytes=0
    for state in "$DATA"/raft/snapshots/snapshot_*/state; do
        [ ! -r "$state" ] || size=$(($(wc -c <"$state")))
        [ "${size:-0}" -le "$bytes" ] || bytes=$size
    done
    say "$bytes"
}

# Prints the initial heap size: 64 MB plus four times the snapshot, up to the JVM's default maximum.
# With a larger heap, G1 would keep more garbage. With a smaller heap, G1 would run many marking cycles
# during the start. Prints nothing if the user has set a size, or if the maximum is below 256 MB.
initial_heap_flag() {
    [ -z "${JVM_XMS:-}${JVM_XMX:-}${JVM_XMN:-}" ] && [ "$(addresses)" = unlimited ] || return 0
    case "$(said_to_jvm) $(said_to_every_jvm)" in
        *-Xm[nsx]* | *RAM* | *NewSize* | *HeapSize* | *@* | *VMOptionsFile*) return ;;
    esac
    allowed=$("$JAVA_HOME/bin/java" -XX:-UsePerfData -XX:+PrintCommandLineFlags -version 2>/dev/null |
        sed -n 's/.*-XX:MaxHeapSize=\([0-9]*\).*/\1/p')
    allowed=$((${allowed:-0} >> 20))
    wanted=$((64 + 4 * ($(snapshot_bytes) >> 20)))
    [ "$allowed" -lt 256 ] || say "-XX:InitialHeapSize=$((wanted < allowed ? wanted : allowed))m"
}

# Lets glibc return the memory that the compilers have freed, once a minute; other C libraries cannot.
trim_flag() {
    ! getconf GNU_LIBC_VERSION >/dev/null 2>&1 || say -XX:TrimNativeHeapInterval=60000
}

debug_flag() {
    case ${NACOS_DEBUG:-} in
        y | Y | true) say '-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=*:9555' ;;
    esac
}

# Checks the limits of a process, because a node that exceeds them would fail later. The address
# space is reserved long before it is used: 1 GB for classes alone. The JVM raises its soft limit of
# open files to the hard limit.
need_limits() {
    addresses=$(addresses)
    if [ "$addresses" != unlimited ] && [ "$addresses" -lt $((ADDRESS_LEAST_MB * 1024)) ]; then
        die "too little memory: ulimit -v limits a process to {size} MB of address space (too-little-memory;" \
            "remedy: allow at least {least} MB; for example, run ulimit -v unlimited before the start)" \
            -- size "$((addresses / 1024))" least "$ADDRESS_LEAST_MB"
    fi
    # shellcheck disable=SC3045
    files=$(ulimit -H -n 2>/dev/null || say unlimited)
    if [ "$files" != unlimited ] && [ "$files" -lt "$FILES_LEAST" ]; then
        die "ulimit -n limits a process to {files} open files and connections (too-few-open-files; remedy: allow" \
            "at least {least} to start, and one more for each client; for example, run ulimit -n 65536 before the" \
            "start)" -- files "$files" least "$FILES_LEAST"
    fi
}

# check_java FLAG...: checks that Java accepts its flags and heap size, and reports an error in one
# line. For starts in the foreground, where Java's own message of many lines would be the only one.
check_java() {
    said=$START_OUT.$$
    # Lists of flags, therefore not quoted.
    # shellcheck disable=SC2046
    if "$JAVA_HOME/bin/java" -XX:-UsePerfData $(memory_flags) $(said_to_jvm) "$@" -version \
        >"$said" 2>&1; then
        rm -f "$said"
        return
    fi
    explain_failure $?
    show_failure
    exit 1
}

# Keeps machine code out of the AOT cache. JDK 25 would store code for the CPU of the build machine,
# and would crash with it on a CPU that has fewer features (JDK-8388703).
ANY_CPU='-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTStubCaching'

# Tunes how the JVM uses the method profiles of the AOT cache. By default, it optimizes a recorded
# method after 2,048 calls, so an idle node would spend much CPU time on compiling its timers.
PROFILES='-XX:Tier2InvokeNotifyFreqLog=14 -XX:Tier2BackedgeNotifyFreqLog=17 -XX:Tier2ProfileDelayFactor=50'

# run_java LIB NAME FLAGS WORD...: replaces this process by a program from the jars in LIB. The AOT
# cache beside them contains its loaded classes and their profiles, which speeds up the start; the
# JVM ignores a cache that does not fit. The name of the cache contains a checksum of the jars,
# because Java 25 only compares their sizes and times, and for some caches not even those. Only runs
# with MAKE_ARCHIVE=yes create a cache: a JVM that creates one at its end, while threads are still
# working, may crash.
run_java() {
    lib=$1
    case $lib in
        *:*) die "the path {lib} contains a colon, which Java cannot handle; move Pharos to a path without a colon" \
            -- lib "$lib" ;;
    esac
    # LC_ALL, which may be set below, would hide a language that LC_MESSAGES or LANG selects.
    [ "$LANGUAGE_CODE" = en ] || export PHAROS_LANGUAGE="$LANGUAGE_CODE"
    # Selects UTF-8 if no locale is set, or if the locale is not installed. Java would otherwise
    # replace all non-ASCII characters in arguments and file names.
    case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in
        C | POSIX) export LC_ALL=C.UTF-8 ;;
        *) [ -z "$(locale 2>&1 >/dev/null)" ] || export LC_ALL=C.UTF-8 ;;
    esac
    [ "$2" != cli ] || keep_cli_options
    jars=$(LC_ALL=C && cd "$lib" && cksum ./*.jar | cksum) # LC_ALL for their order
    archive=$lib/$2-${jars% *}.aot
    flags=$3
    shift 3
    classpath=
    for jar in "$lib"/*.jar; do
        classpath=$classpath${classpath:+:}$jar
    done
    if [ "${MAKE_ARCHIVE:-no}" = yes ]; then
        set -- "-XX:AOTCacheOutput=$archive" -cp "$classpath" "$@"
        flags="$ANY_CPU $flags"
    elif [ -r "$archive" ] && takes_archive; then
        set -- "-XX:AOTCache=$archive" -cp "$classpath" "$@"
        flags="$ANY_CPU $PROFILES $flags"
    else
        set -- -cp "$classpath" "$@"
    fi
    # A list of flags, therefore not quoted.
    # shellcheck disable=SC2086
    exec "$JAVA_HOME/bin/java" -XX:-UsePerfData '-Xlog:aot*=off' '-Xlog:cds*=off' $flags "$@"
}

# Returns whether the JVM starts with the archive. With a small heap it may fail instead of ignoring the
# archive. Without any JVM flags the heap is large enough.
takes_archive() {
    # shellcheck disable=SC2086
    [ -z "${JVM_XMS:-}${JVM_XMX:-}${JVM_XMN:-}$(said_to_jvm | tr -d ' ')$(said_to_every_jvm | tr -d ' ')" ] ||
        "$JAVA_HOME/bin/java" "-XX:AOTCache=$archive" -cp "$classpath" $ANY_CPU $flags -version \
            >/dev/null 2>&1
}

# With less inlining the optimizing compiler needs a fraction of its time, which it takes from clients
# in the first minutes; docs/decisions/0023-jvm-flags.md.
INLINING='-XX:FreqInlineSize=100 -XX:MaxInlineLevel=9 -XX:InlineSmallCode=1000'

# pass_on WORD: adds a word for the node to REST, quoted for eval. The class Arguments parses it.
pass_on() { REST="$REST '$(printf '%s' "$1" | sed "s/'/'\\\\''/g")'"; }

# run_node LIB WORD...: replaces this process by a node. Crash reports of the JVM go to LOGS. The
# Raft library uses the signal USR2, with which the flight recorder samples threads, so the JVM gets
# another signal for that.
run_node() {
    node_lib=$1
    shift
    set -- "-XX:ErrorFile=${LOGS:-$DATA}/hs_err_pid%p.log" \
        "-XX:ReplayDataFile=${LOGS:-$DATA}/replay_pid%p.log" "$@"
    export _JAVA_SR_SIGNUM=40
    run_java "$node_lib" node "$(memory_flags) $(initial_heap_flag) $(collector_flag) -XX:+ExitOnOutOfMemoryError
        --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
        -XX:+UseCompactObjectHeaders $INLINING $(trim_flag) $(debug_flag) $(said_to_jvm)" "$@"
}

# start_in_background LIB WORD...: starts a node, and returns and prints its output when it is
# ready; exits if the start fails. The output goes to a file of its own, which is renamed to
# START_OUT at the end. So a second start on the same folder, which fails, does not overwrite the
# file of the running node.
start_in_background() {
    said=$START_OUT.$$
    need_limits
    # The trap is set before the start, so that no node is left behind.
    trap 'give_up 130 "$(phrase "interrupted")"' INT TERM HUP
    { mkdir -p "$(dirname "$said")" && touch "$said"; } 2>/dev/null || no_folder "$DATA" --data
    { say "$PASSED_OVER" >"$said"; } 2>/dev/null || no_room "$(dirname "$said")"
    [ -n "$PASSED_OVER" ] || : >"$said"
    start_lib=$1
    shift
    # With start.watched, the node adds a Chinese line to each warning.
    ! watches_a_translation || set -- -Dstart.watched=true "$@"
    (trap '' HUP && run_node "$start_lib" "$@" "--first-login=$DATA/first-login") >>"$said" 2>&1 </dev/null &
    node=$!
    await_ready
    show_output "$said"
    show_first_login
    trap - INT TERM HUP
    mv -f "$said" "$START_OUT"
}

watches_a_translation() { [ "$LANGUAGE_CODE" != en ] && [ -t 1 ] && [ -z "${JOURNAL_STREAM:-}" ]; }

# show_output FILE: prints what a node has written. At a terminal with another language, it hides the
# English lines that the node has also translated. A pipe or a file gets all lines.
show_output() {
    if watches_a_translation; then
        sed '/^ready after /d; /^administrator: user /d; /^[-0-9]* [0-9:.]* WARN /d' "$1"
    else
        cat "$1"
    fi
}

# Shows the login of the first administrator, which a ready node still creates; its file is empty until
# then. The password is for this terminal alone, so it is in no file that stays: if the output goes to a
# file or to the journal of systemd, the line says how to get one.
show_first_login() {
    login=$DATA/first-login
    waited=0
    while [ -f "$login" ] && [ ! -s "$login" ] && [ "$waited" -lt $((READY_SECONDS * 10)) ] &&
        kill -0 "$node" 2>/dev/null; do
        [ "$waited" -ne 50 ] || phrase "waiting to create the first administrator ..."
        sleep 0.1
        waited=$((waited + 1))
    done
    [ -f "$login" ] || return 0
    if { [ -f /dev/stdout ] || [ -n "${JOURNAL_STREAM:-}" ]; } && grep -q '^administrator: user ' "$login"; then
        # A translated line is left out unless its password is found and removed.
        advice=$(phrase "; run pharos user reset nacos to get a password")
        sed -n -e "s/$(phrase ", password ").*/$advice/p" \
            -e 's/, password .*/; run pharos user reset nacos to get a password/p' "$login"
    else
        show_output "$login"
    fi
    rm -f "$login"
}

await_ready() {
    waited=0
    until grep -q '^ready after ' "$said"; do
        if ! kill -0 "$node" 2>/dev/null; then
            code=0
            wait "$node" || code=$?
            explain_failure "$code"
            show_failure
            exit "$code"
        fi
        [ "$waited" -lt $((READY_SECONDS * 10)) ] ||
            give_up 1 "$(phrase "not ready after {seconds} s" -- seconds "$READY_SECONDS")"
        sleep 0.1
        waited=$((waited + 1))
    done
}

# give_up CODE WHY: stops the node of a failed start, and exits.
give_up() {
    trap '' INT TERM HUP
    node=${!:-}
    [ -n "$node" ] || { rm -f "$said"; exit "$1"; }
    kill "$node" 2>/dev/null || :
    wait "$node" 2>/dev/null || :
    rm -f "$DATA/first-login"
    phrase "pharos: {reason}; the node that was starting (pid {pid}) has been stopped" -- reason "$2" pid "$node" >>"$said"
    show_failure
    exit "$1"
}

# explain_failure STATUS: adds a line with the reason if the JVM has ended before the node could report
# one.
explain_failure() {
    ! grep -q '^pharos: ' "$said" || return 0
    if grep -q 'OutOfMemoryError' "$said"; then
        cause=$(reason OutOfMemoryError)
        because=$(phrase "too little memory: {cause} (too-little-memory; remedy: raise JVM_XMX to get a larger" \
            "heap)" -- cause "$cause")
    elif grep -q "$NO_MEMORY" "$said"; then
        cause=$(reason "$NO_MEMORY")
        because=$(phrase "too little memory for the Java in {java_home}: {cause} (too-little-memory; remedy: give" \
            "this machine or container more memory, or lower JVM_XMX; ulimit -a shows the limits of the process)" \
            -- java_home "$JAVA_HOME" cause "$cause")
    elif [ "$1" = 137 ]; then
        because=$(phrase "the node was killed during its start, probably by the system: too little memory for the" \
            "Java in {java_home} (too-little-memory; remedy: give this machine or container more memory, or lower" \
            "JVM_XMX)" -- java_home "$JAVA_HOME")
    elif grep -q 'Could not create the Java Virtual Machine\|during initialization of VM' "$said"; then
        cause=$(grep -v '^Error\|^JAVA_HOME\|Picked up ' "$said" | head -n 1)
        because=$(phrase "the Java in {java_home} does not start: {cause} (check the flags in JVM_XMX, JAVA_OPT," \
            "PHAROS_JAVA_OPTS and similar variables)" -- java_home "$JAVA_HOME" cause "$cause")
    elif grep -q 'Exception\|Error' "$said"; then
        cause=$(reason 'Exception\|Error')
        because=$(phrase "the node exited with code {code}: {cause} (the full output is in {file})" \
            -- code "$1" cause "$cause" file "$START_OUT")
    else
        because=$(phrase "the node exited with code {code} and gave no reason (its output is in {file})" \
            -- code "$1" file "$START_OUT")
    fi
    say "pharos: $because" >>"$said"
}

# Prints the first line with the pattern, without its prefix.
reason() { grep "$1" "$said" | head -n 1 | sed 's/^[# ]*//; s/^Exception in thread "[^"]*" //'; }

# Prints only the line with the reason, if there is one.
show_failure() {
    grep '^pharos: ' "$said" >&2 || tail -n 20 "$said" >&2
    if running_pid >/dev/null; then
        rm -f "$said"
    else
        mv -f "$said" "$START_OUT"
    fi
}

# stop_node: stops the node, and returns when it has ended.
stop_node() {
    if ! pid=$(running_pid); then
        phrase "no node runs on {folder}" -- folder "$DATA"
        return
    fi
    if ! kill "$pid" 2>/dev/null && is_node "$pid"; then
        die "the node on {folder} (pid {pid}) belongs to another user; stop it as that user or as root" \
            -- folder "$DATA" pid "$pid"
    fi
    end=$(($(date +%s) + STOP_SECONDS))
    while is_node "$pid"; do
        [ "$(date +%s)" -lt "$end" ] ||
            die "the node is still running after {seconds} s; to force it to stop, run kill -9 {pid}" \
                -- seconds "$STOP_SECONDS" pid "$pid"
        sleep 0.1
    done
    phrase "stopped: pid {pid}, data {folder}" -- pid "$pid" folder "$DATA"
}

# Prints the JVM flags that are settings of the node: system properties and heap sizes.
settings_of_jvm() {
    for word in $(said_to_jvm); do
        case $word in
            -Dcom.sun.management*) ;; # The running node already uses the JMX port.
            -D?* | -Xm[snx]* | -XX:*RAMPercentage=*) say "$word" ;;
        esac
    done
}

# run_cli LIB WORD...: replaces this process by the command line. It gets the heap size of the node,
# because it may load the data folder of a stopped one.
run_cli() {
    cli_lib=$1
    shift
    case ${1:-} in
        settings | doctor) of_jvm=$(settings_of_jvm) ;;
    esac
    # The JVM would print its warnings to standard output, in the middle of a command's result.
    run_java "$cli_lib" cli "$(memory_flags) -XX:+UseSerialGC -XX:TieredStopAtLevel=1
        -XX:+DisplayVMOutputToStderr -Xlog:disable -Xlog:all=warning,aot*=off,cds*=off:stderr
        --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow ${of_jvm:-}" \
        "-Dnacos.home=$NODE_HOME" dev.pharos.server.cli.CliMain "$@"
}
