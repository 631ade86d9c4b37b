package io.rulemaker.transport;

import io.rulemaker.controller.port.ClusterLink;
import io.rulemaker.controller.port.Message;
import java.util.List;
import java.util.Map;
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
  private ProducerTemplate producer;

  /**
   * Creates a link that is not open yet.
   *
   * @param node name of this member
   * @param channel the message bus, which is opened and closed with the link
   */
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
    // Messages still in the queue are dropped when the listener closes.
    context.getShutdownStrategy().setSuppressLoggingOnTimeout(true);
    context.addComponent(LinkRoutes.MEMBERS, new MemberComponent(channel));
    producer = context.createProducerTemplate();
    try {
      context.addRoutes(new LinkRoutes(node, listener));
      context.start();
      // Start this route separately: if the context failed to start it, Camel would log a stack
      // trace.
      context.getRouteController().startRoute(LinkRoutes.INBOUND_ROUTE_ID);
    } catch (Exception e) { // Camel declares the generic Exception.
      context.stop();
      throw reason(e);
    }
  }

  /**
   * Returns the {@code LinkException} in the cause chain, which Camel wraps several times, or a new
   * one if there is none.
   */
  private static LinkException reason(Exception thrown) {
    for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      if (cause instanceof LinkException reason) {
        return reason;
      }
    }
    return new LinkException(
        "cannot open the link to the other members: " + thrown.getMessage(), thrown);
  }

  @Override
  public void send(String member, Message message) {
    if (isOpen()) {
      producer.sendBodyAndHeader(
          LinkRoutes.ENTRY, message, MemberComponent.RECIPIENT_HEADER, member);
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
  public void setFailureTimeout(int ms) {
    channel.setFailureTimeout(ms);
  }

  @Override
  public void lead(boolean leads) {
    if (isOpen()) {
      channel.lead(leads);
    }
  }

  @Override
  public void confirm(Runnable act) {
    if (isOpen()) {
      channel.confirm(act);
    }
  }

  private boolean isOpen() {
    return context.isStarted();
  }

  @Override
  public void close() {
    context.stop();
  }
}
