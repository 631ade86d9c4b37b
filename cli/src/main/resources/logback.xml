<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0}: %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="org.drools" level="WARN"/>
  <logger name="org.kie" level="WARN"/>
  <!-- Jetty warns about malformed requests, so unauthenticated clients could flood the log. -->
  <logger name="org.eclipse.jetty" level="ERROR"/>
  <!-- JGroups calls lost members errors; what matters of it is told by our own classes. -->
  <logger name="org.jgroups" level="ERROR"/>
  <logger name="io.rulemaker.transport.jgroups.LinkTransport" level="OFF"/>
  <logger name="io.rulemaker.transport.jgroups.RedundantTransport" level="OFF"/>
  <logger name="io.rulemaker.transport.jgroups.LinkServer" level="OFF"/>
  <logger name="org.apache.kafka" level="ERROR"/>
  <!-- Each attempt with a wrong password, and a stack trace for a truststore that is not there: our
       own line says it, with the remedy and less often. -->
  <logger name="org.apache.kafka.clients.NetworkClient" level="OFF"/>
  <logger name="org.apache.kafka.common.security.ssl" level="OFF"/>
  <root level="INFO">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
