<?xml version="1.0" encoding="UTF-8"?>
<datasources xmlns="http://www.jboss.org/ironjacamar/schema">
  <xa-datasource jndi-name="java:jboss/datasources/Invoices" pool-name="Invoices">
    <xa-datasource-property name="URL">jdbc:h2:mem:invoices;DB_CLOSE_DELAY=-1;INIT=CREATE TABLE IF NOT EXISTS invoice(description VARCHAR)</xa-datasource-property>
    <driver>h2</driver>
    <security>
      <user-name>sa</user-name>
      <password>sa</password>
    </security>
  </xa-datasource>
</datasources>
