package io.rulemaker.cli.node;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.LoggerFactory;

/**
 * Writes the log of a service on its own thread, so that a blocked log cannot stop heartbeats or
 * the watchdog feed. Lines that do not fit into the queue or cannot be written are dropped, and
 * counted in a later line.
 */
public final class ServiceLog extends AsyncAppender {
  private static final int QUEUE_SIZE = 8_192;

  /** Lines are dropped slightly early, because Logback does not report those that do not fit. */
  private static final int QUEUE_RESERVE = 256;

  private static final long FLUSH_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);

  /** The number of lines that are neither written nor dropped yet. */
  private static final AtomicLong UNWRITTEN = new AtomicLong();

  private final AtomicLong dropped = new AtomicLong();

  /** Hides write errors from Logback, which would stop the appender permanently. */
  private static final class StandardError extends FileOutputStream {
    private boolean failed;
    private String reason;
    private long lost;

    StandardError() {
      super(FileDescriptor.err);
    }

    @Override
    public void write(byte[] line) {
      try {
        if (failed) {
          write('\n'); // The failed write may have left an incomplete line.
        }
        super.write(line);
        failed = false;
      } catch (IOException e) {
        failed = true;
        reason = e.getMessage();
      }
    }

    /** Counts a line whose write has just failed, or else reports the earlier failures. */
    void account(ILoggingEvent event) {
      if (failed) {
        boolean isReport = event.getLoggerName().equals(ServiceLog.class.getName());
        lost += isReport ? (Long) event.getArgumentArray()[0] : 1;
      } else if (lost > 0) {
        LoggerFactory.getLogger(ServiceLog.class)
            .error("Dropped {} log lines because the log could not be written: {}", lost, reason);
        lost = 0;
      }
    }
  }

  private ServiceLog() {}

  /** Makes the logging of this process asynchronous. Call it before the service starts. */
  public static void install() {
    if (!(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) {
      return; // Logging is disabled.
    }
    for (Logger logger : context.getLoggerList()) {
      List<Appender<ILoggingEvent>> targets = new ArrayList<>();
      logger.iteratorForAppenders().forEachRemaining(targets::add);
      for (Appender<ILoggingEvent> target : targets) {
        logger.detachAppender(target);
        logger.addAppender(wrap(target));
      }
    }
    Runtime.getRuntime().addShutdownHook(new Thread(ServiceLog::flush, "log-flush"));
  }

  private static ServiceLog wrap(Appender<ILoggingEvent> target) {
    StandardError output = new StandardError();
    if (target instanceof ConsoleAppender<?> console) {
      // A blocked write must not hold the lock of System.err, which the process needs to exit.
      console.setOutputStream(output);
    }
    ServiceLog log = new ServiceLog();
    log.setContext(target.getContext());
    log.setName(target.getName());
    log.setQueueSize(QUEUE_SIZE);
    log.setDiscardingThreshold(QUEUE_RESERVE);
    log.setNeverBlock(true);
    UnsynchronizedAppenderBase<ILoggingEvent> writer =
        new UnsynchronizedAppenderBase<>() {
          @Override
          protected void append(ILoggingEvent event) {
            target.doAppend(event);
            output.account(event);
            log.reportDropped();
            UNWRITTEN.decrementAndGet();
          }
        };
    writer.start();
    log.addAppender(writer);
    log.start();
    return log;
  }

  @Override
  protected boolean isDiscardable(ILoggingEvent event) {
    dropped.incrementAndGet();
    return true;
  }

  /** Called for each line that is about to be queued. */
  @Override
  protected void preprocess(ILoggingEvent event) {
    super.preprocess(event);
    UNWRITTEN.incrementAndGet();
  }

  private void reportDropped() {
    if (dropped.get() > 0 && getRemainingCapacity() > QUEUE_SIZE / 2) {
      LoggerFactory.getLogger(ServiceLog.class)
          .warn(
              "Dropped {} log lines because the log was blocked or too slow", dropped.getAndSet(0));
    }
  }

  /** Waits until all lines are written, but only briefly, because the log may be blocked. */
  static void flush() {
    long startNs = System.nanoTime();
    while (UNWRITTEN.get() > 0 && System.nanoTime() - startNs < FLUSH_TIMEOUT_NS) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
  }
}
