<configuration>
  <!-- RULEMAKER_LOG=journal replaces the time and the level with the journal's priority prefix. -->
  <property name="prefix.plain" value="%d{HH:mm:ss.SSS} %-6level"/>
  <property name="prefix.journal" value="%replace(%replace(%replace(%replace(%level){'ERROR','&lt;3&gt;'}){'WARN','&lt;4&gt;'}){'INFO','&lt;6&gt;'}){'DEBUG|TRACE','&lt;7&gt;'}"/>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <!-- Logged values must not forge a line: replace control characters, indent stack traces. -->
      <pattern>${prefix.${RULEMAKER_LOG:-plain}}%logger{0}: %replace(%msg){'[\x00-\x08\x0a-\x1f\x7f-\x9f]','?'}%n%replace(%replace(%ex){'[\x00-\x08\x0b-\x1f\x7f-\x9f]','?'}){'(?m)^(.)','  $1'}%nopex</pattern>
    </encoder>
  </appender>
  <!-- The clients of integrations quote parameter values, which may be secrets. -->
  <appender name="withoutMessage" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>${prefix.${RULEMAKER_LOG:-plain}}%logger{0}: The client of an integration failed; check its parameters. The message is omitted because it may contain secrets.%n%nopex</pattern>
    </encoder>
  </appender>
  <logger name="org.apache.camel.component" level="WARN" additivity="false">
    <appender-ref ref="withoutMessage"/>
  </logger>
  <!-- This logs the same text when a route fails to start. Rulemaker reports the failure itself. -->
  <logger name="org.apache.camel.impl.engine.AbstractCamelContext" level="OFF"/>
  <logger name="org.drools" level="WARN"/>
  <logger name="org.kie" level="WARN"/>
  <!-- Jetty warns about malformed requests, so unauthenticated clients could flood the log. -->
  <logger name="org.eclipse.jetty" level="ERROR"/>
  <!-- JGroups logs lost members as errors; Rulemaker logs the relevant events itself. -->
  <logger name="org.jgroups" level="ERROR"/>
  <logger name="io.rulemaker.transport.jgroups.RedundantTransport" level="OFF"/>
  <logger name="io.rulemaker.transport.jgroups.LinkServer" level="OFF"/>
  <logger name="org.apache.kafka" level="ERROR"/>
  <!-- These log every failed authentication and a stack trace for a missing truststore.
       Rulemaker reports both less often, with a remedy. -->
  <logger name="org.apache.kafka.clients.NetworkClient" level="OFF"/>
  <logger name="org.apache.kafka.common.security.ssl" level="OFF"/>
  <root level="INFO">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
