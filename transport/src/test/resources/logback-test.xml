<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n</pattern>
    </encoder>
  </appender>
  <!-- Suppresses the warnings about failures that the tests inject. -->
  <logger name="org.jgroups" level="ERROR"/>
  <logger name="io.rulemaker.transport.jgroups.RedundantTransport" level="OFF"/>
  <logger name="io.rulemaker.transport.jgroups.LinkServer" level="OFF"/>
  <logger name="io.rulemaker.transport.kafka" level="ERROR"/>
  <logger name="org.apache.kafka" level="ERROR"/>
  <logger name="org.apache.kafka.common.security.ssl" level="OFF"/>
  <!-- Suppresses the warning that Ryuk is disabled. -->
  <logger name="org.testcontainers.utility.ResourceReaper" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
