<?xml version="1.0" encoding="UTF-8"?>
<tasks xmlns="urn:wildfly:wildfly-feature-pack-tasks:3.2">
  <copy-artifact artifact="io.reprise.broker:broker-ear:@project.version@::ear" to-location="standalone/deployments/broker-ear.ear"/>
  <copy-artifact artifact="io.reprise.broker:reprise-cli" to-location="bin/reprise-cli.jar"/>
  <file-permissions>
    <permission value="755">
      <filter pattern="bin/reprise" include="true"/>
    </permission>
  </file-permissions>
  <!-- Not standalone.conf: applications replace that file, and it is read before the configuration's folder is known -->
  <append-file target="bin/standalone.sh" match="^# Display our environment" ignore="false">
    <line>. "$DIRNAME/reprise-secrets.sh"</line>
    <line>SERVER_ARGUMENTS="$JAVA_OPTS $SERVER_OPTS" sh "$DIRNAME/reprise-prepare.sh" "$JBOSS_CONFIG_DIR" || exit 1</line>
  </append-file>
</tasks>
