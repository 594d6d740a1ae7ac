<?xml version="1.0" encoding="UTF-8"?>
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
  <persistence-unit name="shop">
    <jta-data-source>java:jboss/datasources/Shop</jta-data-source>
    <properties>
      <!-- With these, the application also deploys while the database is unavailable -->
      <property name="hibernate.boot.allow_jdbc_metadata_access" value="false"/>
      <property name="jakarta.persistence.database-product-name" value="MariaDB"/>
      <property name="jakarta.persistence.database-major-version" value="10"/>
      <property name="jakarta.persistence.database-minor-version" value="11"/>
    </properties>
  </persistence-unit>
</persistence>
