<?xml version="1.0" encoding="UTF-8"?>
<messaging-deployment xmlns="urn:jboss:messaging-activemq-deployment:1.0">
  <server>
    <jms-destinations>
      <jms-queue name="cfg.retry"><entry name="java:/cfg/retry"/></jms-queue>
      <jms-queue name="cfg.patient"><entry name="java:/cfg/patient"/></jms-queue>
      <jms-queue name="cfg.dead"><entry name="java:/cfg/dead"/></jms-queue>
      <jms-queue name="cfg.brief"><entry name="java:/cfg/brief"/></jms-queue>
      <jms-queue name="cfg.full"><entry name="java:/cfg/full"/></jms-queue>
      <jms-queue name="cfg.latest"><entry name="java:/cfg/latest"/></jms-queue>
      <jms-queue name="cfg.source"><entry name="java:/cfg/source"/></jms-queue>
      <jms-queue name="cfg.copy"><entry name="java:/cfg/copy"/></jms-queue>
      <jms-queue name="cfg.urgent"><entry name="java:/cfg/urgent"/></jms-queue>
      <jms-queue name="cfg.unused"><entry name="java:/cfg/unused"/></jms-queue>
      <jms-topic name="cfg.news"><entry name="java:/cfg/news"/></jms-topic>
    </jms-destinations>
  </server>
</messaging-deployment>
