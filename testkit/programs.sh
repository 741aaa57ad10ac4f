#!/bin/sh
# usage: PATH=$(testkit/programs.sh [NAME...])
# Fetches the named programs if the machine lacks them, and prints a PATH that includes all fetched
# programs. It unpacks packages into a cache folder, so it needs no root and starts no server.
# A program that cannot be fetched is reported, and the exit code is then 1.
set -eu
TOP=$(dirname "$(readlink -f "$0")")/..
BIN=$TOP/bin
# shellcheck source=bin/common.sh
. "$BIN/common.sh"

# Root runs PostgreSQL as the user nobody, who cannot read root's home folder.
CACHE=${XDG_CACHE_HOME:-${HOME:-/tmp}/.cache}/pharos
[ "$(id -u)" != 0 ] || CACHE=/var/cache/pharos
umask 022
NODEJS_VERSION=26.15.1

# Sets the PROGRAMS of a name, and the packages that contain them in DEBIAN and in CONDA (conda-forge).
# SUFFIX is added to the names of all fetched programs.
describe() {
    DEBIAN=$1 CONDA='' SUFFIX=''
    case $1 in
        mariadb) PROGRAMS='mariadbd mariadb-install-db mariadb mysql' DEBIAN='mariadb-server-core mariadb-client-core' ;;
        # Galera copies the data to a new member with scripts of the full server package.
        galera) PROGRAMS='rsync lsof wsrep_sst_rsync' DEBIAN='galera-4 mariadb-server rsync lsof' ;;
        # Debian has no MySQL. The suffix keeps its programs apart from the programs of MariaDB.
        mysql) PROGRAMS='mysqld-8.4 mysql-8.4' SUFFIX=-8.4 DEBIAN='' CONDA='mysql-server=8.4 mysql-client=8.4' ;;
        postgresql) PROGRAMS='initdb pg_basebackup psql' CONDA=postgresql ;;
        prometheus) PROGRAMS='prometheus promtool' ;;
        pgbouncer | slapd) PROGRAMS=$1 ;;
        # Debian has no Helm, and only the first generation of Compose.
        containers) PROGRAMS='helm docker-compose' DEBIAN='' CONDA='kubernetes-helm docker-compose' ;;
        # Debian 12 has only Node.js 18.
        nodejs) PROGRAMS='node npm' DEBIAN='' CONDA=nodejs=${NODEJS_VERSION%%.*} ;;
        *) die "unknown program: {program}" -- program "$1" ;;
    esac
}

has() { command -v "$1" >/dev/null; }

needs() { has "$1" || { say "$1 is not on the PATH" && return 1; }; }

# Installed programs come first, but a fetched Node.js replaces an installed one that is too old.
# Debian keeps PostgreSQL in a folder that is not on the PATH.
full_path() {
    path=
    for folder in /usr/lib/postgresql/*/bin; do
        [ ! -x "$folder/initdb" ] || path=:$folder$path
    done
    for stamp in "$CACHE"/*/fetched; do
        [ ! -f "$stamp" ] || path=$path:${stamp%/*}/usr/launch
    done
    first=
    [ ! -f "$CACHE/nodejs/fetched" ] || first=$CACHE/nodejs/usr/launch:
    say "$first$PATH:/usr/sbin:/usr/libexec$path"
}

is_there() (
    PATH=$(full_path)
    for program in $PROGRAMS; do has "$program" || exit 1; done
    [ "$name" != nodejs ] || [ "$(node -p 'parseInt(process.versions.node)')" -ge "${NODEJS_VERSION%%.*}" ] 2>/dev/null
)

# Uses private package lists, because only root may update the lists of the machine.
apt() {
    tool=$1
    shift
    "apt-$tool" -o "Dir::State::Lists=$WORK/lists" -o "Dir::Cache=$WORK" -o "APT::Sandbox::User=$(id -un)" "$@"
}

# Unpacks the packages, and the libraries that they need and that the machine lacks. The lists of
# packages are not quoted, so that they are split into words.
# shellcheck disable=SC2086
from_debian() {
    [ -n "$DEBIAN" ] && needs apt-get || return
    # One unreachable source fails the update, but another source may have the packages.
    [ -d "$WORK/lists" ] || { mkdir -p "$WORK/lists/partial" && apt get update; } || :
    # The package postgresql is empty. It depends on the package of the current version.
    [ "$DEBIAN" != postgresql ] || DEBIAN=$(apt cache depends postgresql |
        sed -n 's/^ *Depends: postgresql-\([0-9]*\)$/postgresql-\1 postgresql-client-\1/p')
    libraries=$(apt get install --simulate --no-install-recommends $DEBIAN |
        awk '/^Inst lib/ && $2 !~ /^libc(6|-bin|-dev|-l10n)/ { print $2 }')
    mkdir "$WORK/$name" && (cd "$WORK/$name" && apt get download $DEBIAN $libraries) || return
    for package in "$WORK/$name"/*.deb; do
        dpkg-deb --extract "$package" "$CACHE/$name" || return
    done
    add_launchers usr/bin usr/sbin 'usr/lib/postgresql/*/bin'
}

# shellcheck disable=SC2086
from_conda() {
    [ -n "$CONDA" ] && needs micromamba &&
        micromamba create -y -p "$CACHE/$name/conda" --override-channels -c conda-forge $CONDA &&
        add_launchers conda/bin
}

# Lets Maven download Node.js from nodejs.org.
from_makers() {
    [ "$name" = nodejs ] && jdk=$("$TOP/pharos" jdk) &&
        JAVA_HOME=$jdk "$TOP/.mvn/run" -q -N com.github.eirslett:frontend-maven-plugin:2.0.2:install-node-and-npm \
            "-DnodeVersion=v$NODEJS_VERSION" "-DinstallDirectory=$CACHE/$name" &&
        add_launchers node
}

# add_launchers FOLDER...: writes a script for each program in these folders. The script runs the
# program with the unpacked libraries, which other programs must not see.
# shellcheck disable=SC2068
add_launchers() (
    cd "$CACHE/$name" && mkdir -p usr/launch || exit
    for folder in $@; do
        for file in "$folder"/*; do
            if [ ! -f "$file" ] || [ ! -x "$file" ]; then continue; fi
            flags=
            # This script would look for its files in /usr.
            [ "${file##*/}" != mariadb-install-db ] || flags="--basedir=\"\$root/usr\""
            cat >"usr/launch/${file##*/}$SUFFIX" <<SCRIPT || exit
#!/bin/sh
root=\${0%/usr/launch/*}
for folder in "\$root"/usr/lib/*-linux-* "\$root"/lib/*-linux-*; do
    [ ! -d "\$folder" ] || export LD_LIBRARY_PATH="\$folder\${LD_LIBRARY_PATH:+:\$LD_LIBRARY_PATH}"
done
exec "\$root/$file" "\$@" $flags
SCRIPT
        done
    done
    chmod +x usr/launch/*
)

# Returns whether the first program can start. The exit codes 126 and 127 mean that it cannot.
starts() {
    "$CACHE/$name/usr/launch/${PROGRAMS%% *}" --version || [ $? -lt 126 ]
}

discard() { rm -rf "${CACHE:?}/$name"; }

fetch() {
    { discard && from_debian && starts; } ||
        { discard && from_conda && starts; } ||
        { discard && from_makers && starts; } || return
    touch "$CACHE/$name/fetched"
}

WORK=$(mktemp -d)
trap 'rm -rf "$WORK"' EXIT
trap 'exit 130' INT TERM
result=0
for name in "$@"; do
    describe "$name"
    ! is_there || continue
    log=$TOP/target/fetch-$name.log
    mkdir -p "$TOP/target"
    phrase "fetching {name} into {cache}/{name} ..." -- name "$name" cache "$CACHE" >&2
    if ! { mkdir -p "$CACHE" && fetch; } >"$log" 2>&1 </dev/null; then
        phrase "{name} is not installed and could not be fetched, so the tests that need it cannot run; the reason" \
            "is in target/{log}" -- name "$name" log "${log##*/}" >&2
        result=1
    fi
done
full_path
exit $result
