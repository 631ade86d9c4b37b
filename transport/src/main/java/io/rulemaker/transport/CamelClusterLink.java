package io.rulemaker.transport;

import io.rulemaker.common.thread.ElasticPool;
import io.rulemaker.common.thread.FixedPool;
import io.rulemaker.controller.port.ClusterLink;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.controller.port.ClusterLink.Listener;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.QueueStatistics;
import io.rulemaker.controller.port.TaskTimer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.StartupSummaryLevel;
import org.apache.camel.impl.DefaultCamelContext;

/**
 * Connects this member to the others through Camel. {@link LinkRoutes} defines the routes, and
 * {@link MemberChannel} is the underlying message bus. A link can be opened only once.
 */
public final class CamelClusterLink implements ClusterLink {
  private static final long STOP_TIMEOUT_S = 5;

  private final DefaultCamelContext context = new DefaultCamelContext();
  private final String node;
  private final MemberChannel channel;
  private final ScheduledExecutorService timer =
      new FixedPool(1, "executor-throttle").discardingAfterShutdown();
  private ProducerTemplate producer;
  private volatile LinkRoutes routes;
  private volatile boolean closed;

  /** Creates a link for this node. The channel is opened and closed with the link. */
  public CamelClusterLink(String node, MemberChannel channel) {
    this.node = node;
    this.channel = channel;
  }

  @Override
  public void open(Listener listener) throws LinkException {
    context.setStartupSummaryLevel(StartupSummaryLevel.Off);
    context.setUseMDCLogging(false);
    context.getShutdownStrategy().setTimeUnit(TimeUnit.SECONDS);
    context.getShutdownStrategy().setTimeout(STOP_TIMEOUT_S);
    // Do not log a shutdown timeout: dropping the messages that are still queued is expected.
    context.getShutdownStrategy().setSuppressLoggingOnTimeout(true);

    producer = context.createProducerTemplate();
    try {
      routes =
          new LinkRoutes(
              node, new MemberEndpoint(context, channel), listener, producer, this::after);
      context.addRoutes(routes);
      context.start();
      // Start the inbound route separately, because Camel logs a stack trace if a route fails
      // during context startup.
      context.getRouteController().startRoute(LinkRoutes.INBOUND_ROUTE_ID);
    } catch (Exception e) { // Camel declares the generic Exception.
      context.stop();
      throw reason(e);
    }
  }

  private TaskTimer.Timer after(long delayMs, Runnable task) {
    Future<?> scheduled = timer.schedule(task, delayMs, TimeUnit.MILLISECONDS);
    return () -> scheduled.cancel(false);
  }

  /**
   * Returns the {@code LinkException} among the causes of a Camel exception, or a new one if there
   * is none.
   */
  private static LinkException reason(Exception thrown) {
    for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      if (cause instanceof LinkException reason) {
        return reason;
      }
    }
    return LinkException.temporary(
        "cannot open the link to the other members: " + thrown.getMessage(), thrown);
  }

  @Override
  public void send(String member, Message message) {
    if (isOpen()) {
      producer.sendBodyAndHeader(
          LinkRoutes.ENTRY, message, MemberEndpoint.RECIPIENT_HEADER, member);
    }
  }

  @Override
  public void broadcast(Message message) {
    if (isOpen()) {
      producer.sendBody(LinkRoutes.ENTRY, message);
    }
  }

  @Override
  public void know(Map<String, List<String>> members) {
    if (isOpen()) {
      channel.know(members);
    }
  }

  @Override
  public void setLossDetection(int ms) {
    channel.setLossDetection(ms);
  }

  @Override
  public void lead(boolean leads) {
    if (isOpen()) {
      if (!leads && channel.fencesLeaders()) {
        flush(); // Actions must be sent as the leader's, so that the bus can reject them.
      }
      channel.lead(leads);
    }
  }

  @Override
  public void confirm(Runnable action) {
    if (isOpen()) {
      channel.confirm(action);
    }
  }

  @Override
  public List<QueueStatistics> queues() {
    return routes == null ? List.of() : routes.queues();
  }

  private boolean isOpen() {
    return !closed && context.isStarted();
  }

  private void flush() {
    routes.flush(TimeUnit.SECONDS.toMillis(STOP_TIMEOUT_S));
  }

  @Override
  public void close() {
    timer.shutdownNow();
    if (!isOpen()) {
      return;
    }
    closed = true;
    flush(); // The last status of a leader shows that it has left gracefully.
    routes.closeInbound();
    context.getRoute(LinkRoutes.INBOUND_ROUTE_ID).getConsumer().stop();
    // Camel waits for the poll of each queue in turn, which need not delay the exit of the service.
    ElasticPool.shared().execute(context::stop);
  }
}
