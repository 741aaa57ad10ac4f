#!/bin/sh
# Starts the node of this folder in the background, and returns when it is ready.
set -eu
BIN=$(dirname "$(readlink -f "$0")")
# shellcheck source=bin/common.sh
. "$BIN/common.sh"
# shellcheck source=bin/home.sh
. "$BIN/home.sh"

usage() {
    paragraphs -- <<'TEXT'
usage: startup.sh [flags]       start the node of this folder in the background

  -m standalone|cluster   standalone node, or node of a cluster (default: MODE, or cluster)
  -f all|config|naming    services to offer (default: all)
  -p embedded             keep configurations in the data folder, even if db.num is set
  -c HOST:PORT,...        the nodes of a cluster, instead of conf/cluster.conf
  --home DIR              folder with conf, data and logs, for a second node of the same unpacked
                          distribution (default: the unpacked folder; same as -Dnacos.home)
  --foreground            run in the foreground and write to the terminal, for containers
  other flags are passed to the node: --port 8850, --conf FILE, --set KEY=VALUE, -DKEY=VALUE

examples
  sh startup.sh                       a node of the cluster in conf/cluster.conf
  sh startup.sh -m standalone
  JVM_XMX=1g sh startup.sh -m standalone --port 8850
  sh startup.sh -m standalone --home /srv/second --port 8860

environment
  JAVA_HOME, PHAROS_JAVA_HOME        the Java to use
  JVM_XMS JVM_XMX JVM_XMN            heap sizes (default of JVM_XMX: a quarter of this machine's or
                                     container's memory, at least 256m)
  JAVA_OPT JAVA_OPTS JAVA_OPT_EXT    further flags for the JVM
  MODE, NACOS_SERVERS, ...           variables of Nacos' container image, see docs/reference/settings.md
TEXT
}

# Sets FOREGROUND, HOME_ASKED and WRONG from the flags of this script. All other words go to REST,
# and the node parses them. The error in WRONG is reported later, once START_OUT is known.
read_flags() {
    WRONG='' FOREGROUND=no HOME_ASKED='' REST=''
    while [ $# -gt 0 ]; do
        case $1 in
            -h | --help) usage && exit ;;
            --foreground) FOREGROUND=yes ;;
            --home)
                [ $# -gt 1 ] || { wrong "{flag}: a value is missing" -- flag "$1" && return; }
                HOME_ASKED=$2
                shift
                ;;
            # The data folder is always in the home folder, where shutdown.sh looks for the node.
            --data | --data=* | --version) wrong "{flag}: unknown flag" -- flag "$1" ;;
            # Only the scripts may give these flags to the node.
            --report* | --script* | --first-login*) wrong "{flag}: unknown flag" -- flag "$1" ;;
            # The node runs in its home folder, so it needs an absolute path.
            --conf=?*) pass_on "--conf=$(absolute "${1#--conf=}")" ;;
            --conf)
                pass_on "--conf=${2:+$(absolute "$2")}"
                [ $# -eq 1 ] || shift
                ;;
            *) pass_on "$1" ;;
        esac
        shift
    done
}

wrong() {
    problem=$(phrase "$@")
    [ -n "$WRONG" ] || WRONG=$(phrase "{problem} (see startup.sh --help)" -- problem "$problem")
}

# Checked before anything else can fail and write to START_OUT, which belongs to the running node.
refuse_second() {
    running_pid >/dev/null || return 0
    START_OUT=
    stop="sh $(typed "$BIN/shutdown.sh")"
    [ -z "$HOME_ASKED" ] || stop="$stop --home $(typed "$NODE_HOME")"
    die "another node is already running from {folder}: {node} (folder-locked; remedy: stop it with {stop})" \
        -- folder "$NODE_HOME" node "$(told_to_user)" stop "$stop"
}

start() {
    cd "$NODE_HOME"
    [ "$FOREGROUND" = no ] || set -- "--report=$START_OUT" "$@"
    set -- "-Dnacos.home=$NODE_HOME" dev.pharos.server.bootstrap.Main start "--data=$DATA" \
        "--script=$(start_command)" "$@"
    [ "$FOREGROUND" = no ] || start_in_foreground "$@"
    start_in_background "$LIB" "$@"
}

# The output goes to the terminal. The reason of a failed start goes to START_OUT too.
start_in_foreground() {
    need_limits
    # shellcheck disable=SC2119 # there are no further flags to check
    check_java
    say "this node runs in the foreground; its output goes to the terminal" >"$START_OUT"
    [ -z "$PASSED_OVER" ] || say "$PASSED_OVER" | tee -a "$START_OUT" >&2
    run_node "$LIB" "$@"
}

read_flags "$@"
need_distribution
node_home "$HOME_ASKED"
for folder in "$NODE_HOME/logs" "$NODE_HOME/data"; do
    { mkdir -p "$folder" && [ -w "$folder" ]; } 2>/dev/null || no_folder "$folder" --home
    START_OUT=$NODE_HOME/logs/start.out
done
node_home "$NODE_HOME" # the folder exists now, so this resolves links
LOGS=$NODE_HOME/logs
START_OUT=$LOGS/start.out
refuse_second
# An invalid command line has the exit code 2, as in the node. The subshell keeps die from exiting with 1.
[ -z "$WRONG" ] || (die "$WRONG") || exit 2
find_java
eval "set -- $REST"
start "$@"
