# Sets each variable X_PASSWORD from the file that X_PASSWORD_FILE names. standalone.sh sources this before reprise-prepare.sh.

reprise_refuse() {
    printf 'Reprise cannot start: %s\n' "$1" >&2
    exit 1
}

for reprise_name in $(env | LC_ALL=C sed -n 's/^\([A-Z][A-Z0-9_]*_PASSWORD\)_FILE=..*/\1/p'); do
    # Unless the configuration reads the variable, an application may read its file by itself.
    case $reprise_name in
        REPRISE_*_PASSWORD) ;;
        *) grep -Eqs "[{,]env[.]$reprise_name[,:}]" "$JBOSS_CONFIG_DIR/standalone.xml" || continue ;;
    esac
    reprise_file=$(printenv "${reprise_name}_FILE") || continue
    [ -f "$reprise_file" ] && [ -r "$reprise_file" ] || reprise_refuse "${reprise_name}_FILE is '$reprise_file', which is not a readable file."
    reprise_secret=$(cat < "$reprise_file")
    reprise_secret=${reprise_secret%"$(printf '\r')"}
    [ -n "$reprise_secret" ] || reprise_refuse "${reprise_name}_FILE is '$reprise_file', which is empty."
    case $(printenv "$reprise_name") in
        '' | "$reprise_secret") export "$reprise_name=$reprise_secret" ;;
        *) reprise_refuse "$reprise_name and ${reprise_name}_FILE give different passwords. Set only one." ;;
    esac
done
unset reprise_name reprise_file reprise_secret
