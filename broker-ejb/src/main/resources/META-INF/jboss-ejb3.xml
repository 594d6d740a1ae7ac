<?xml version="1.0" encoding="UTF-8"?>
<jboss:ejb-jar xmlns:jboss="urn:jboss:jakartaee:1.0" xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
  <enterprise-beans>
    <session>
      <ejb-name>Lifecycle</ejb-name>
      <!--
        Starts the JGroups stack before the broker, and keeps it until the adapter has drained. A reference cannot be optional, so on
        a single server it points to the datasource and is not used.
      -->
      <resource-env-ref>
        <resource-env-ref-name>channelFactory</resource-env-ref-name>
        <resource-env-ref-type>java.lang.Object</resource-env-ref-type>
        <lookup-name>${reprise.cluster.channelFactory:java:jboss/datasources/RepriseDS}</lookup-name>
      </resource-env-ref>
    </session>
  </enterprise-beans>
</jboss:ejb-jar>
