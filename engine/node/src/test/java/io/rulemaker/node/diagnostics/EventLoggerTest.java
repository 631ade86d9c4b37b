package io.rulemaker.node.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.Command;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the wording of the operator-facing log. */
class EventLoggerTest {
  @Test
  void describesCommandsInWords() {
    assertLogs("fence s1 (reboot)", new Command.FenceNow("s1", "reboot"));
    assertLogs("confirm change", new Command.ConfirmChange());
    assertLogs("read the configuration history", new Command.GetVersions(null));
    assertLogs(
        "add or update members s3 h:7800",
        new Command.AddMembers(List.of(new Command.MemberAddress("s3", List.of("h:7800")))));
  }

  @Test
  void describesSubmittedEventsInWords() {
    assertLogs(
        "set attribute ping=1 on s1 after 5 ms",
        new Command.Dampen(new Event.AttributeChanged("s1", "ping", "1"), 5));
    assertLogs(
        "clear the failures of db",
        new Command.SubmitEvent(new Event.HistoryCleared("db", null, true)));
    assertLogs(
        "update ticket T: grant",
        new Command.SubmitEvent(new Event.TicketChanged("T", true, null, Map.of())));
  }

  private static void assertLogs(String expected, Command command) {
    Logger logger = (Logger) EventLogger.LOG;
    Level level = logger.getLevel();
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.addAppender(log);
    logger.setLevel(Level.INFO);
    try {
      EventLogger.requested("ann", command);
    } finally {
      logger.setLevel(level);
      logger.detachAppender(log);
    }
    assertEquals("Command requested by ann: " + expected, log.list.get(0).getFormattedMessage());
  }
}
