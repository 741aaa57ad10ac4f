#!/bin/sh
# Builds provider and consumer, and runs both until Ctrl-C.
set -eu
cd "$(dirname "$0")"
mvn --quiet package

java -jar provider/target/provider.jar &
provider=$!
# A program in the background of a script does not get Ctrl-C.
trap 'kill "$provider" 2>/dev/null; wait' EXIT
trap exit INT

java -jar consumer/target/consumer.jar
