#!/usr/bin/env bash
# Creates a local Maven repository with the libraries that are already downloaded, but without any earlier build of Reprise.
set -euo pipefail
mkdir -p "${1:?Usage: local-repository.sh FOLDER}/io"
for group in ~/.m2/repository/* ~/.m2/repository/io/*; do
  name=${group#~/.m2/repository/}
  [[ $name == io || $name == io/reprise || ! -d $group ]] || ln -s "$group" "$1/$name"
done
