#!/bin/sh
# Builds provider and consumer, and runs both until Ctrl-C.
set -eu
cd "$(dirname "$0")"
mvn --quiet package

# On JDK 25, Dubbo 3.3.6 fails when it searches for JSON libraries itself.
json=-Ddubbo.json-framework.prefer=fastjson2

java "$json" -jar provider/target/provider.jar &
provider=$!
# A program in the background of a script does not get Ctrl-C.
trap 'kill "$provider" 2>/dev/null; wait' EXIT
trap exit INT

java "$json" -jar consumer/target/consumer.jar
