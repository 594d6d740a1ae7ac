<?xml version="1.0" encoding="UTF-8"?>
<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="https://jakarta.ee/xml/ns/jakartaee https://jakarta.ee/xml/ns/jakartaee/web-app_6_0.xsd"
         version="6.0" metadata-complete="false">
  <display-name>Reprise</display-name>

  <!-- Roles are checked by @RolesAllowed on each resource method. -->
  <context-param>
    <param-name>resteasy.role.based.security</param-name>
    <param-value>true</param-value>
  </context-param>

  <listener>
    <listener-class>io.reprise.broker.web.broker.WebThreads</listener-class>
  </listener>
  <listener>
    <listener-class>io.reprise.broker.web.server.WebHooks</listener-class>
  </listener>
  <!-- The credentials that beans and applications supply are checked in this application's security domain. -->
  <listener>
    <listener-class>io.reprise.broker.web.security.SecurityDomainCredentials</listener-class>
  </listener>
  <!-- RESTEasy's merge-patch filter would run first and fail. The resources merge patches themselves. -->
  <context-param>
    <param-name>resteasy.patchfilter.disabled</param-name>
    <param-value>true</param-value>
  </context-param>

  <listener>
    <listener-class>io.reprise.broker.web.undertow.SempRoot</listener-class>
  </listener>
  <listener>
    <listener-class>io.reprise.broker.web.undertow.UnavailableFilter</listener-class>
  </listener>
  <listener>
    <listener-class>io.reprise.broker.web.undertow.CoreUpgrade</listener-class>
  </listener>

  <!-- Starts the servlet and WebSocket of live streams, on the server's executors. -->
  <listener>
    <listener-class>io.reprise.broker.web.live.LiveStreams</listener-class>
  </listener>
  <!-- Starts the HTTP consumers. -->
  <listener>
    <listener-class>io.reprise.broker.web.receive.Receiving</listener-class>
  </listener>
  <!-- Starts the REST delivery points. -->
  <listener>
    <listener-class>io.reprise.broker.web.push.Pushing</listener-class>
  </listener>

  <servlet>
    <servlet-name>error-page</servlet-name>
    <servlet-class>io.reprise.broker.web.error.ErrorPageServlet</servlet-class>
  </servlet>
  <servlet-mapping>
    <servlet-name>error-page</servlet-name>
    <url-pattern>/error-page</url-pattern>
  </servlet-mapping>
  <error-page>
    <location>/error-page</location>
  </error-page>

  <servlet>
    <servlet-name>console</servlet-name>
    <servlet-class>io.reprise.broker.web.console.ConsoleServlet</servlet-class>
  </servlet>
  <servlet-mapping>
    <servlet-name>console</servlet-name>
    <url-pattern>/console/*</url-pattern>
  </servlet-mapping>
  <servlet>
    <servlet-name>console-session</servlet-name>
    <servlet-class>io.reprise.broker.web.console.SessionServlet</servlet-class>
  </servlet>
  <servlet-mapping>
    <servlet-name>console-session</servlet-name>
    <url-pattern>/console/session</url-pattern>
  </servlet-mapping>
  <filter>
    <filter-name>console-session</filter-name>
    <filter-class>io.reprise.broker.web.console.SessionFilter</filter-class>
    <async-supported>true</async-supported>
  </filter>
  <filter-mapping>
    <filter-name>console-session</filter-name>
    <url-pattern>/*</url-pattern>
    <dispatcher>REQUEST</dispatcher>
    <dispatcher>ERROR</dispatcher>
  </filter-mapping>
  <!-- Must follow console-session, which checks the CSRF token. -->
  <filter>
    <filter-name>publish-shortcut</filter-name>
    <filter-class>io.reprise.broker.web.messaging.PublishShortcut</filter-class>
    <async-supported>true</async-supported>
  </filter>
  <filter-mapping>
    <filter-name>publish-shortcut</filter-name>
    <url-pattern>/rest/v1/*</url-pattern>
  </filter-mapping>
  <!-- undertow-handlers.conf adds SameSite, and Secure over HTTPS. -->
  <session-config>
    <session-timeout>30</session-timeout>
    <cookie-config>
      <name>REPRISE_SESSION</name>
      <http-only>true</http-only>
    </cookie-config>
    <tracking-mode>COOKIE</tracking-mode>
  </session-config>

  <!-- Only liveness and the console's files and sign-in are open without authentication. -->
  <security-constraint>
    <display-name>everything</display-name>
    <web-resource-collection>
      <web-resource-name>everything</web-resource-name>
      <url-pattern>/*</url-pattern>
    </web-resource-collection>
    <auth-constraint>
      <role-name>**</role-name>
    </auth-constraint>
  </security-constraint>
  <security-constraint>
    <display-name>liveness</display-name>
    <web-resource-collection>
      <web-resource-name>liveness</web-resource-name>
      <url-pattern>/health/live</url-pattern>
    </web-resource-collection>
    <web-resource-collection>
      <web-resource-name>console</web-resource-name>
      <url-pattern>/console/*</url-pattern>
    </web-resource-collection>
  </security-constraint>

  <login-config>
    <auth-method>BASIC</auth-method>
    <realm-name>Reprise</realm-name>
  </login-config>

  <security-role>
    <role-name>reprise-admin</role-name>
  </security-role>
  <security-role>
    <role-name>reprise-operator</role-name>
  </security-role>
  <security-role>
    <role-name>reprise-monitor</role-name>
  </security-role>
  <security-role>
    <role-name>reprise-browse</role-name>
  </security-role>
  <security-role>
    <role-name>reprise-client</role-name>
  </security-role>
</web-app>
