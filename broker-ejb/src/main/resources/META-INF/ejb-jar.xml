<?xml version="1.0" encoding="UTF-8"?>
<ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
  <assembly-descriptor>
    <!-- A refusal reaches the caller unwrapped and does not affect its transaction. -->
    <application-exception>
      <exception-class>io.reprise.broker.model.error.BrokerException</exception-class>
      <rollback>false</rollback>
      <inherited>true</inherited>
    </application-exception>
  </assembly-descriptor>
</ejb-jar>
