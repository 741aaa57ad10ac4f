# Builds what the scripts beside it need, and runs a class of the driver. Read by them with
# `.`, not run.
# shellcheck shell=sh disable=SC2154 # those scripts set top

JAVA_HOME=$("$top/pharos" jdk)
export JAVA_HOME

lib=$top/bench/target/lib
if [ ! -f "$lib/built" ] || [ -n "$(find "$top/bench/pom.xml" "$top/bench/src" \
    "$top/pom.xml" -newer "$lib/built" | head -n 1)" ]; then
    echo "building the load driver ..."
    rm -rf "$lib" # jars of another version
    "$top/.mvn/run" -q -pl bench -am -Dmaven.test.skip=true package \
        dependency:copy-dependencies -DincludeScope=runtime "-DoutputDirectory=$lib"
    touch "$lib/built"
fi
# Nodes have no login for clients, so they listen on loopback alone.
export SERVER_ADDRESS=127.0.0.1
# The workloads register made-up addresses, which a node must never contact.
export PHAROS_REGISTRY_ALLOWED_NETWORKS=127.0.0.0/8,::1
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
trap 'exit 130' INT TERM
# Builds the node and its class caches, so that the build time is not part of any measurement.
# A script that measures only another server sets other_server.
if [ -z "${other_server:-}" ]; then
    echo "preparing a node, which takes minutes if its sources have changed ..."
    "$top/pharos" optimize
fi

# A script may replace this function, to run the driver through another program.
launch() { "$@"; }

drive() {
    launch "$JAVA_HOME/bin/java" "-Xms${driver_heap:-512m}" "-Xmx${driver_heap:-512m}" -XX:+UseSerialGC \
        --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
        -cp "$top/bench/target/classes:$lib/*" "$@"
}
