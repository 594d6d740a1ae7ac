<?xml version="1.0" encoding="UTF-8"?>
<persistence xmlns="https://jakarta.ee/xml/ns/persistence"
             xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
             xsi:schemaLocation="https://jakarta.ee/xml/ns/persistence https://jakarta.ee/xml/ns/persistence/persistence_3_0.xsd"
             version="3.0">
  <!-- Started and closed by the engine, not by the container, which would stop it while deliveries are still running [LOG.md L29]. -->
  <persistence-unit name="reprise" transaction-type="RESOURCE_LOCAL">
    <provider>org.hibernate.jpa.HibernatePersistenceProvider</provider>
    <class>io.reprise.broker.model.store.LogEntry</class>
    <class>io.reprise.broker.model.store.BodyChunk</class>
    <class>io.reprise.broker.model.store.Vpn</class>
    <class>io.reprise.broker.model.store.VpnOwner</class>
    <class>io.reprise.broker.model.store.VpnTakeover</class>
    <class>io.reprise.broker.model.store.EndpointEntity</class>
    <class>io.reprise.broker.model.store.SubscriptionEntity</class>
    <class>io.reprise.broker.model.store.ReplayLogEntity</class>
    <class>io.reprise.broker.model.store.ReplayLogFilterEntity</class>
    <class>io.reprise.broker.model.store.VpnObjectEntity</class>
    <class>io.reprise.broker.model.store.Checkpoint</class>
    <class>io.reprise.broker.model.store.BacklogRow</class>
    <class>io.reprise.broker.model.store.EndpointTotal</class>
    <class>io.reprise.broker.model.store.DeliveryNote</class>
    <class>io.reprise.broker.model.store.PublisherSequence</class>
    <class>io.reprise.broker.model.store.ClientSessionRow</class>
    <class>io.reprise.broker.model.store.KeyBlock</class>
    <class>io.reprise.broker.model.store.AckBlock</class>
    <class>io.reprise.broker.model.store.RestorePointRow</class>
    <class>io.reprise.broker.model.store.RecoveryRow</class>
    <class>io.reprise.broker.model.store.ErasureRow</class>
    <class>io.reprise.broker.model.store.PreparedBranch</class>
    <class>io.reprise.broker.model.store.EntryBlock</class>
    <class>io.reprise.broker.model.store.EntrySegment</class>
    <class>io.reprise.broker.model.store.MessageHistoryBlock</class>
    <exclude-unlisted-classes>true</exclude-unlisted-classes>
    <properties>
      <property name="jboss.as.jpa.managed" value="false"/>
      <property name="hibernate.physical_naming_strategy"
                value="org.hibernate.boot.model.naming.CamelCaseToUnderscoresNamingStrategy"/>
      <!-- Otherwise Hibernate uses any transaction manager that it finds on the class path. -->
      <property name="hibernate.transaction.jta.platform"
                value="org.hibernate.engine.transaction.jta.platform.internal.NoJtaPlatform"/>
      <property name="hibernate.hbm2ddl.auto" value="none"/>
      <!-- Even without autodetection, the default scanner reads every class of this archive. -->
      <property name="hibernate.archive.scanner" value="org.hibernate.boot.archive.scan.internal.DisabledScanner"/>
      <!-- No metamodel classes are generated, and the search for them slows every start. -->
      <property name="hibernate.jpa.static_metamodel.population" value="disabled"/>
      <property name="jakarta.persistence.validation.mode" value="none"/>
      <property name="hibernate.cache.use_second_level_cache" value="false"/>
      <property name="hibernate.cache.use_query_cache" value="false"/>
    </properties>
  </persistence-unit>
</persistence>
