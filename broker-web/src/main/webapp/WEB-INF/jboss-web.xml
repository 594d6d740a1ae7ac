<?xml version="1.0" encoding="UTF-8"?>
<jboss-web>
  <context-root>/reprise</context-root>
  <!-- Checks passwords and supplies the users' roles; see docs/logins.md. -->
  <security-domain>${reprise.login.securityDomain:other}</security-domain>
  <enable-websockets>true</enable-websockets>
  <!--
    In replace mode, reprise-setup.cli sets these properties to WildFly's standard factory names; otherwise the references are private.
    Every application depends on the default factory and this module starts last, so applications start after the broker.
    An alias in the naming subsystem would carry no such dependency.
  -->
  <resource-ref>
    <res-ref-name>${reprise.jndi.default:jms/default}</res-ref-name>
    <res-type>jakarta.jms.ConnectionFactory</res-type>
    <lookup-name>${reprise.jndi.target:java:/jms/RepriseJmsXA}</lookup-name>
  </resource-ref>
  <resource-ref>
    <res-ref-name>${reprise.jndi.managed:jms/managed}</res-ref-name>
    <res-type>jakarta.jms.ConnectionFactory</res-type>
    <lookup-name>java:/jms/RepriseJmsXA</lookup-name>
  </resource-ref>
  <resource-ref>
    <res-ref-name>${reprise.jndi.unmanaged:jms/unmanaged}</res-ref-name>
    <res-type>jakarta.jms.ConnectionFactory</res-type>
    <lookup-name>java:/jms/RepriseUnmanagedConnectionFactory</lookup-name>
  </resource-ref>
</jboss-web>
