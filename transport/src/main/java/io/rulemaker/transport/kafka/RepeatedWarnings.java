package io.rulemaker.transport.kafka;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.helpers.MessageFormatter;

/** Logs warnings, suppressing repeats of the same text for 30 seconds. */
final class RepeatedWarnings {
  private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(30);
  private static final int MAX_WARNINGS = 100;

  private final Logger log;
  private final Map<String, Long> lastLoggedNs = new HashMap<>();

  RepeatedWarnings(Logger log) {
    this.log = log;
  }

  synchronized void warn(String format, Object... arguments) {
    String text = MessageFormatter.basicArrayFormat(format, arguments);
    long now = System.nanoTime();
    Long last = lastLoggedNs.get(text);
    if (last != null && now - last < INTERVAL_NS) {
      return;
    }
    if (lastLoggedNs.size() >= MAX_WARNINGS) {
      lastLoggedNs.clear();
    }
    lastLoggedNs.put(text, now);
    log.warn("{}", text);
  }
}
