#!/bin/sh
# Checks the environment against the configuration in the folder $1, and adds the administrator. standalone.sh runs it before each start.
set -eu
export LC_ALL=C
user=${REPRISE_ADMIN_USER:-admin}
password=${REPRISE_ADMIN_PASSWORD:-}
configuration=$1/standalone.xml
users=$1/application-users.properties
roles=$1/application-roles.properties

refuse() {
    printf 'Reprise cannot start: %s\n' "$1" >&2
    exit 1
}

# Whether an expression in the configuration reads the variable $1, as ${env.A_B} or ${a.b}. A packaging script may have replaced it.
reads() {
    grep -Eqis "[{,](env[.])?$(printf %s "$1" | tr _ .)[,:}]" "$configuration"
}

# Prints the lines of the file $1 that belong to the administrator, or with -v all others
entries() {
    grep -a ${2:-} "^$(printf %s "$user" | sed 's/\./[.]/g')=" "$1" || [ $? = 1 ]
}

# Replaces the administrator's value in the file $1 with $2
store() {
    [ "$(entries "$1")" != "$user=$2" ] || return 0
    [ -w "$1" ] || refuse "the administrator cannot be added, because $1 is not writable."
    others=$(entries "$1" -v)
    printf '%s\n%s=%s\n' "$others" "$user" "$2" > "$1"
}

missing=
for name in REPRISE_DB_URL REPRISE_DB_PASSWORD REPRISE_CLUSTER_MEMBERS REPRISE_CLUSTER_KEYSTORE REPRISE_CLUSTER_KEYSTORE_PASSWORD; do
    if reads $name && [ -z "$(printenv $name)" ]; then missing="$missing $name"; fi
done
if grep -Fqs '"${jboss.tx.node.id}"' "$configuration" && ! grep -Fq 'name="jboss.tx.node.id"' "$configuration"; then
    case ${SERVER_ARGUMENTS:-}${JAVA_TOOL_OPTIONS:-}${JDK_JAVA_OPTIONS:-} in
        *-Djboss.tx.node.id=* | *--properties* | *-P*) ;;
        *) [ -n "${JBOSS_TX_NODE_ID:-}" ] || missing="$missing JBOSS_TX_NODE_ID" ;;
    esac
fi
[ -z "$missing" ] || refuse "these variables are empty or not set:$missing"
if [ -n "${REPRISE_CLUSTER_MEMBERS:-}" ] && ! reads REPRISE_CLUSTER_MEMBERS; then
    refuse "REPRISE_CLUSTER_MEMBERS is set, but the server was built without the layer reprise-cluster."
fi
for name in REPRISE_CLUSTER_KEYSTORE REPRISE_CLUSTER_TRUSTSTORE; do
    file=$(printenv $name) || continue
    [ -f "$file" ] && [ -r "$file" ] || refuse "$name is '$file', which is not a readable file."
done
for name in $(env | grep -aEo '^REPRISE_(CLUSTER|DB|ENGINE|WEB|WIRE)_[A-Za-z0-9_]*'); do
    case $name in *_PASSWORD_FILE) continue ;; esac
    reads "$name" || echo "Warning: $name has no effect, because standalone.xml does not read it." >&2
done

# add-user.sh would start a JVM, and show the password in the list of processes.
[ -n "${REPRISE_ADMIN_USER+set}${REPRISE_ADMIN_PASSWORD+set}" ] || exit 0
case $user in
    *[!A-Za-z0-9._@-]*) refuse "REPRISE_ADMIN_USER is '$user', but may contain only ASCII letters, digits and . _ @ -" ;;
esac
case $password in
    '') refuse "REPRISE_ADMIN_PASSWORD is empty or not set." ;;
    *[[:cntrl:]]*) refuse "REPRISE_ADMIN_PASSWORD contains a line break or another control character." ;;
esac
md5=$(command -v md5sum || command -v md5) || refuse "adding the administrator needs the command md5sum."
digest=$(printf %s "$user:ApplicationRealm:$password" | "$md5")
store "$users" "${digest%% *}"
[ -n "$(entries "$roles")" ] || store "$roles" reprise-admin,reprise-client
