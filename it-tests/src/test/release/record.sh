#!/bin/sh
# Records the data of a release, which the tests in it.release open with the current code. It writes only the files that the
# release's folder lacks. Each folder is named after a released commit. Do not record one from newer code to make a test pass.
#
#   git worktree add ../released bb898c94
#   it-tests/src/test/release/record.sh ../released
set -eu
release=$(cd "${1:?Usage: record.sh <checkout of the release> [folder]}" && pwd)
cd "$(dirname "$0")/../../.."
folder=${2:-$(git -C "$release" rev-parse --short=8 HEAD)}
mkdir -p "src/test/release/$folder"
cp "$release/broker-ear/src/main/server/reprise-setup.cli" "src/test/release/$folder"

(cd "$release" && mvn -q -Dquick -DskipTests package dependency:build-classpath -Dmdep.outputFile=target/classpath)

# This checkout's recorder is compiled for the release's classes, because it uses their internal interfaces.
classes=$(cat "$release/it-tests/target/classpath")
javac -proc:none -cp "$classes" -sourcepath src/test/java -d target/recorder src/test/java/io/reprise/broker/it/release/Recorder.java
java -cp "$classes:target/recorder" io.reprise.broker.it.release.Recorder "$folder"
