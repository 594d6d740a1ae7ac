#!/bin/sh
# Records the baselines in this folder, which ReleasedApiTest and ReleasedDataTest check the current code against.
# The checked-in files are from commit 5bd5ee7. Do not record them from newer code to make a test pass.
#
#   git worktree add ../released 5bd5ee7
#   it-tests/src/test/release/record.sh ../released
set -eu
release=$(cd "${1:?Usage: record.sh <checkout of the release>}" && pwd)
cd "$(dirname "$0")/../../.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# it-tests is built last, so the file ends up with its class path.
(cd "$release" && mvn -q -Dquick -DskipTests package dependency:build-classpath -Dmdep.outputFile="$work/classpath")
classpath="$release/it-tests/target/it-tests.jar:$(cat "$work/classpath")"

javac -proc:none -encoding UTF-8 -cp "$classpath" -d "$work" src/test/java/io/reprise/broker/it/release/*.java
java -cp "$work:$classpath" io.reprise.broker.it.release.Baseline "$release/docs/openapi.json"
