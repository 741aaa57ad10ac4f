#!/bin/sh
# Runs three nodes with sample data in a scratch folder, until Ctrl-C. ./pharos demo calls it too.
set -eu
BIN=$(dirname "$(readlink -f "$0")")
# shellcheck source=bin/common.sh
. "$BIN/common.sh"
# shellcheck source=bin/home.sh
. "$BIN/home.sh"
LIB=${DEMO_LIB:-$LIB}
LOGIN=
DATABASE_PID=
POSTGRESQL_HOME=
SHOP_PID=
TERMINAL_MODES=

usage() {
    paragraphs -- <<'TEXT'
usage: demo [flags]       three nodes with sample data in a scratch folder, until Ctrl-C

  --mysql          store the configurations in a temporary MariaDB; MariaDB must be installed
  --postgresql     store the configurations in a temporary PostgreSQL; PostgreSQL must be installed
  --no-protection  keep no unconfirmed instances, so that calls fail when the providers are cut off
  --port PORT      HTTP port of the first node (default: 8850); the other nodes use the next two ports
TEXT
}

wrong() {
    problem=$(phrase "$@")
    phrase "pharos: {problem} (--help shows the flags)" -- problem "$problem" >&2
    exit 2
}

read_flags() {
    DATABASE=
    PROTECTION=on
    PORT=8850
    while [ $# -gt 0 ]; do
        case $1 in
            -h | --help) usage && exit 0 ;;
            --mysql | --postgresql)
                [ -z "$DATABASE" ] || [ "--$DATABASE" = "$1" ] || wrong "use either --mysql or --postgresql, not" \
                    "both"
                DATABASE=${1#--}
                ;;
            --no-protection) PROTECTION=off ;;
            --port=*) PORT=${1#--port=} ;;
            --port)
                [ $# -gt 1 ] || wrong "--port: a value is missing"
                PORT=$2
                shift
                ;;
            *) wrong "unknown flag: {flag}" -- flag "$1" ;;
        esac
        shift
    done
    case $PORT in
        [1-9][0-9][0-9][0-9] | [1-6][0-9][0-9][0-9][0-9]) ;;
        *) wrong "--port: '{port}' (expected: a port of four or five digits)" -- port "$PORT" ;;
    esac
    PORTS="$PORT $((PORT + 1)) $((PORT + 2))"
    # Where a fourth node would have its port for other nodes.
    DATABASE_PORT=$((PORT + 3 - 1000))
}

# Replaces a subshell with a command. The command does not get the caller's variables, which may name a
# real cluster or database.
exec_isolated() {
    exec env -i "PATH=$PATH" "PHAROS_JAVA_HOME=$JAVA_HOME" "PHAROS_JAVA_OPTS=$(flags_without_settings)" \
        "PHAROS_LANGUAGE=$LANGUAGE_CODE" "$@"
}

flags_without_settings() { say "${PHAROS_JAVA_OPTS:-}" | tr -s '[:space:]' '\n' | grep '^-X' | tr '\n' ' '; }

need_mariadb() {
    PATH=$PATH:/usr/sbin:/usr/libexec
    for program in mariadbd mariadb-install-db; do
        command -v "$program" >/dev/null ||
            die "--mysql needs MariaDB, and {program} is missing: install it (apt-get install mariadb-server-core" \
                "mariadb-client-core; brew install mariadb), or leave out --mysql" -- program "$program"
    done
}

# Sets POSTGRESQL_BIN. Debian and Red Hat keep each version in a folder that is not on the PATH.
need_postgresql() {
    [ "$(id -u)" != 0 ] || command -v setpriv >/dev/null ||
        die "PostgreSQL does not run as root, and setpriv is missing: run the demo as an ordinary user"
    POSTGRESQL_BIN=
    # The last match wins: the PATH, or otherwise the newest version.
    for program in /usr/pgsql-??/bin/initdb /usr/lib/postgresql/??/bin/initdb "$(command -v initdb || :)"; do
        [ -x "$program" ] || continue
        folder=$(dirname "$(readlink -f "$program")")
        [ ! -x "$folder/postgres" ] || POSTGRESQL_BIN=$folder
    done
    [ -n "$POSTGRESQL_BIN" ] ||
        die "--postgresql needs PostgreSQL, and initdb or postgres is missing: install it (apt-get install" \
            "postgresql; brew install postgresql), or leave out --postgresql"
}

# Starts a server with the database nacos, and sets DATABASE_CLIENT to a command that connects to it.
start_database() {
    log=$SCRATCH/database.log
    DATABASE_PASSWORD=$(od -An -N12 -tx1 /dev/urandom | tr -d ' \n')
    SCHEMA=$(dirname "$BIN")/conf/$DATABASE-schema.sql
    [ -r "$SCHEMA" ] || die "cannot read {file}; restore it from the archive of Pharos" -- file "$SCHEMA"
    case $DATABASE in
        mysql) start_mariadb ;;
        postgresql) start_postgresql ;;
    esac
}

start_mariadb() {
    need_mariadb
    phrase "starting MariaDB ..."
    folder=$SCRATCH/mariadb
    {
        say "CREATE USER nacos IDENTIFIED BY '$DATABASE_PASSWORD';"
        say "GRANT ALL ON nacos.* TO nacos;"
        say "CREATE DATABASE nacos CHARACTER SET utf8mb4;"
        say "USE nacos;"
        cat "$SCHEMA"
    } >"$SCRATCH/mariadb.sql"
    set -- --no-defaults "--user=$(id -un)" "--datadir=$folder" "--tmpdir=$SCRATCH" --innodb-log-file-size=16M
    mariadb-install-db "$@" --skip-test-db >"$log" 2>&1 || no_database
    mariadbd "$@" --bind-address=127.0.0.1 "--port=$DATABASE_PORT" "--socket=$SCRATCH/socket" \
        "--init-file=$SCRATCH/mariadb.sql" >"$log" 2>&1 </dev/null &
    DATABASE_PID=$!
    await_database 'ready for connections'
    DATABASE_CLIENT="mariadb -h 127.0.0.1 -P $DATABASE_PORT -u nacos -p$DATABASE_PASSWORD nacos"
}

start_postgresql() {
    need_postgresql
    phrase "starting PostgreSQL ..."
    if [ "$(id -u)" = 0 ]; then
        # The user nobody cannot enter the scratch folder, and perhaps not root's TMPDIR either.
        POSTGRESQL_HOME=$(mktemp -d /tmp/pharos-demo-postgresql.XXXXXX)
        chown nobody "$POSTGRESQL_HOME"
    else
        POSTGRESQL_HOME=$SCRATCH/postgresql
        mkdir "$POSTGRESQL_HOME"
    fi
    (exec_postgresql initdb --no-sync --encoding=UTF8 --username=postgres --auth-local=reject \
        --auth-host=scram-sha-256) >"$log" 2>&1 || no_database
    say "CREATE USER nacos PASSWORD '$DATABASE_PASSWORD'" | run_sql postgres
    say "CREATE DATABASE nacos OWNER nacos" | run_sql postgres
    say "SET ROLE nacos;" | cat - "$SCHEMA" | run_sql nacos
    exec_postgresql postgres --listen_addresses=127.0.0.1 "--port=$DATABASE_PORT" --unix_socket_directories= \
        --logging_collector=off >"$log" 2>&1 </dev/null &
    DATABASE_PID=$!
    await_database 'ready to accept connections'
    DATABASE_CLIENT="psql postgresql://nacos:$DATABASE_PASSWORD@127.0.0.1:$DATABASE_PORT/nacos"
}

# exec_postgresql PROGRAM [ARGUMENT...]: replaces a subshell with a program of PostgreSQL. These programs
# refuse to run as root, so root runs them as the user nobody.
exec_postgresql() {
    program=$POSTGRESQL_BIN/$1
    shift
    set -- "$program" "$@"
    [ "$(id -u)" != 0 ] || set -- setpriv --reuid=nobody "--regid=$(id -g nobody)" --clear-groups "$@"
    cd "$POSTGRESQL_HOME" && exec env -i "PATH=$PATH" LC_ALL=C "PGDATA=$POSTGRESQL_HOME/data" "$@"
}

# run_sql DATABASE: runs the standard input in PostgreSQL's single-user mode, which needs no login.
run_sql() { (exec_postgresql postgres --single -j -F --exit_on_error=on "$1") >"$log" 2>&1 || no_database; }

# await_database TEXT: waits until the server has logged this text.
await_database() {
    until grep -q "$1" "$log"; do
        kill -0 "$DATABASE_PID" 2>/dev/null || no_database
        sleep 0.1
    done
}

no_database() {
    reason=$(grep -i -m 2 -E 'error|fatal|could not|denied' "$log" | tr '\n' ' ')
    die "the database does not start: {reason}(--port selects other ports)" -- reason "$reason"
}

stop_database() {
    case $DATABASE in
        mysql) kill -KILL "$DATABASE_PID" ;;
        # SIGQUIT also ends the sessions and frees the shared memory. A background process ignores
        # SIGQUIT until it has set its handlers, so SIGTERM is needed for a server that has just started.
        postgresql) kill -QUIT "$DATABASE_PID" && kill -TERM "$DATABASE_PID" ;;
    esac
    wait "$DATABASE_PID"
}

# make_node PORT: makes a folder like an unpacked distribution.
make_node() {
    mkdir -p "$SCRATCH/$1/conf"
    cp -R "$BIN" "$SCRATCH/$1/bin"
    ln -s "$LIB" "$SCRATCH/$1/lib"
    [ ! -d "$RUNTIME" ] || ln -s "$RUNTIME" "$SCRATCH/$1/runtime"
    # A list of ports, therefore not quoted.
    # shellcheck disable=SC2086
    printf '127.0.0.1:%s\n' $PORTS >"$SCRATCH/$1/conf/cluster.conf"
    {
        say "server.port=$1"
        say "server.address=127.0.0.1"
        say "pharos.registry.allowed-networks=127.0.0.0/8"
        say "pharos.webhooks.allowed-networks=127.0.0.0/8"
        [ "$PROTECTION" = on ] || say "pharos.registry.unconfirmed-max=0"
        if [ -n "$DATABASE" ]; then
            say "spring.sql.init.platform=$DATABASE"
            say "db.num=1"
            say "db.url.0=jdbc:$DATABASE://127.0.0.1:$DATABASE_PORT/nacos"
            say "db.user=nacos"
            say "db.password=$DATABASE_PASSWORD"
        fi
    } >"$SCRATCH/$1/conf/application.properties"
}

# Sets LOGIN to the line about the administrator, which the start that completes the cluster shows.
start_nodes() {
    for port in $PORTS; do
        phrase "starting the node on {port} ..." -- port "$port"
        make_node "$port"
        started=$(exec_isolated sh "$SCRATCH/$port/bin/startup.sh") ||
            die "the demo cannot start; if a port is in use, select other ports: --port {port}" \
                -- port "$((PORT + 10))"
        LOGIN=$(say "$started" | sed -n 's/^administrator: \(user .*, password [^ ]*\).*/\1/p')$LOGIN
    done
}

store_samples() {
    (run_java "$LIB" cli -XX:TieredStopAtLevel=1 dev.pharos.server.cli.demo.DemoMain "$SCRATCH/$PORT/data")
}

# Returns whether the terminal belongs to this job. A job in the background would be stopped if it
# read from the terminal.
in_foreground() {
    if [ -r /proc/$$/stat ]; then
        sed 's/.*) //' /proc/$$/stat | { read -r _ _ group _ _ foreground _ && [ "$group" = "$foreground" ]; }
    else
        ps -o stat= -p $$ | grep -q +
    fi
}

# Opens the descriptor 3 for the keys. A terminal then passes on each key without Enter.
open_keys() {
    if [ -t 0 ] && in_foreground; then
        TERMINAL_MODES=$(stty -g)
        stty -icanon -echo min 1 time 0
    elif [ -t 0 ] || ! (exec 3<&0) 2>/dev/null; then
        exec </dev/null
    fi
    exec 3<&0
}

# The shop's process also reads the keys. It is isolated because it starts the killed nodes again.
open_shop() {
    # The inner shell expands its own arguments, and PORTS is a list.
    # shellcheck disable=SC2016,SC2086
    exec_isolated "BIN=$BIN" sh -c '. "$BIN/common.sh" && find_java && run_java "$@"' sh \
        "$LIB" cli -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
        dev.pharos.server.cli.demo.DemoKeys "$SCRATCH" $PORTS <&3 3<&- &
    SHOP_PID=$!
}

show_what_to_try() {
    url=http://127.0.0.1:$((PORT + 2))/nacos
    console=$url/
    [ ! -f "$LIB/without-console" ] ||
        console=$(phrase "none: this build has no web console")
    login=$(say "$LOGIN" | sed -e "s/^user /$(phrase "user ")/" -e "s/, password /$(phrase ", password ")/")
    [ -n "$login" ] || login=$(phrase "{port}/bin/pharos user reset nacos makes one" -- port "$PORT")
    say
    paragraphs -- ports "$PORTS" console "$console" login "$login" <<'TEXT'
Three nodes run on {ports}, reachable from this machine only.
  console   {console}
  login     {login}
TEXT
    [ -z "$DATABASE" ] || phrase "  database  {command}" -- command "$DATABASE_CLIENT"
    say
    paragraphs -- folder "$(typed "$SCRATCH")" url "$url" port $((PORT + 2)) <<'TEXT'
Try this in a second terminal:
  cd {folder}
  curl -X PUT '{url}/v1/ns/instance?serviceName=hello&ip=127.0.0.1&port=8080'
  curl -X POST '{url}/v1/cs/configs?dataId=hello&group=demo&content=world'
  {port}/bin/pharos config get hello --group demo
  {port}/bin/pharos status

The instance hello sends no heartbeats, so it expires soon. A change request waits for your review.
Watch the console's pages Services and Cluster. If the console stops answering, use another node's port.

The eight clients of a small shop call each other. Press a key in this terminal:
  k   kill the leader; if you press k again, the last node stays a candidate and says why
  c   cut the shop's providers off from the registry; the consumers stay connected
  r   repair everything
Ctrl-C ends the demo, and deletes its folder.
TEXT
    say
}

# Also stops nodes that the user has started again.
clean_up() {
    trap '' INT TERM HUP PIPE TTOU
    set +e # a closed terminal must not end the clean-up
    [ -z "$TERMINAL_MODES" ] || stty "$TERMINAL_MODES" 2>/dev/null
    [ -z "$SHOP_PID" ] || { kill "$SHOP_PID" && wait "$SHOP_PID"; } 2>/dev/null
    [ -z "$TERMINAL_MODES" ] || say
    phrase "ending the demo ..."
    stopping=
    for port in $PORTS; do
        [ -d "$SCRATCH/$port" ] || continue
        exec_isolated sh "$SCRATCH/$port/bin/shutdown.sh" >/dev/null &
        stopping="$stopping $!"
    done
    for pid in $stopping; do
        wait "$pid"
    done
    [ -z "$DATABASE_PID" ] || stop_database 2>/dev/null
    [ -z "$POSTGRESQL_HOME" ] || rm -rf "$POSTGRESQL_HOME"
    rm -rf "$SCRATCH"
}

read_flags "$@"
need_distribution
find_java
SCRATCH=$(mktemp -d "${TMPDIR:-/tmp}/pharos-demo.XXXXXX")
SCRATCH=$(absolute "$SCRATCH") # in a step of its own, so that a failure of mktemp ends the script
trap clean_up EXIT
trap 'exit 0' INT TERM HUP QUIT
[ -z "$DATABASE" ] || start_database
start_nodes
store_samples
open_keys
show_what_to_try
open_shop
# A signal ends the wait at once; a command in the foreground would delay it.
wait "$SHOP_PID"
