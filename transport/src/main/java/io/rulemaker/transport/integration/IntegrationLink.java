package io.rulemaker.transport.integration;

import io.rulemaker.cib.integration.Integration;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.StartupSummaryLevel;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.support.PluginHelper;

/**
 * Connects the cluster to one external system through a dedicated Camel route. The required
 * components are loaded when the integration is opened. Only one thread may send at a time.
 */
public final class IntegrationLink implements AutoCloseable {
  private static final String ENTRY = "direct:event";

  /** The connect timeout in ms, as a string because Camel options are text. */
  private static final String CONNECT_TIMEOUT_MS = "5000";

  private static final String RESPONSE_TIMEOUT_MS = "15000";
  private static final long STOP_TIMEOUT_S = 2;

  private final DefaultCamelContext context = new DefaultCamelContext(false);
  private final Integration integration;
  private final ClassLoader components;
  private ProducerTemplate producer;

  /**
   * Creates a link that is not open yet.
   *
   * @param components the class loader for Camel's components and Rulemaker's classes
   */
  public IntegrationLink(Integration integration, ClassLoader components) {
    this.integration = integration;
    this.components = components;
  }

  /**
   * Opens the route for sending.
   *
   * @throws IOException if the external system is unreachable or the settings are invalid; the
   *     message is intended for operators
   */
  public void open() throws IOException {
    start(
        new RouteBuilder() {
          @Override
          public void configure() throws Exception {
            errorHandler(noErrorHandler());
            if (integration.kind() == Integration.Kind.SYSLOG) {
              from(ENTRY).process(syslog());
            } else {
              from(ENTRY).to(other());
            }
          }
        });
    producer = context.createProducerTemplate();
  }

  /**
   * Opens the route for receiving.
   *
   * @param listener receives each message, on a thread of the route; if it throws, the message is
   *     redelivered
   */
  public void open(Consumer<String> listener) throws IOException {
    start(
        new RouteBuilder() {
          @Override
          public void configure() throws Exception {
            errorHandler(noErrorHandler());
            from(other())
                .process(exchange -> listener.accept(exchange.getMessage().getBody(String.class)));
          }
        });
  }

  private void start(RouteBuilder routes) throws IOException {
    context.setApplicationContextClassLoader(components);
    PluginHelper.getPackageScanClassResolver(context).addClassLoader(components);
    inside(context::build); // Scans for type converters, including those of the components.
    context.setStartupSummaryLevel(StartupSummaryLevel.Off);
    context.getShutdownStrategy().setTimeUnit(TimeUnit.SECONDS);
    context.getShutdownStrategy().setTimeout(STOP_TIMEOUT_S);
    context.getShutdownStrategy().setSuppressLoggingOnTimeout(true);
    inside(
        () -> {
          context.addRoutes(routes);
          context.start();
        });
  }

  /**
   * Sends an event and waits until the external system has accepted it.
   *
   * @param subject a short summary, used for example as the subject of an email
   * @param json the event
   * @throws IOException if the external system rejects it; the message is intended for operators
   */
  public void send(String subject, String json) throws IOException {
    inside(() -> producer.sendBodyAndHeaders(ENTRY, json, headers(subject)));
  }

  private interface Work {
    void run() throws Exception;
  }

  /**
   * Runs a task with the components' class loader as the thread's context class loader, which the
   * libraries require.
   */
  private void inside(Work work) throws IOException {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(components);
    try {
      work.run();
    } catch (Exception e) { // Camel declares the generic Exception.
      throw new IOException(reason(e), e);
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  /**
   * Returns the root cause's message with secrets redacted, because anyone who can read the status
   * sees it.
   */
  private String reason(Throwable thrown) {
    Throwable cause = thrown;
    while (cause.getCause() != null && cause.getCause() != cause) {
      cause = cause.getCause();
    }
    String name = cause.getClass().getSimpleName();
    String text = cause.getMessage() == null ? name : cause.getMessage();
    if (cause instanceof java.net.UnknownHostException) {
      text = "unknown host " + text;
    }
    for (String secret : new String[] {"password", "token"}) {
      String value = integration.get(secret, "");
      text = value.isEmpty() ? text : text.replace(value, "***");
    }
    return text.strip()
        .replaceAll("(https?://[^/?#\\s]+)\\S*", "$1/***")
        .replaceAll("\\p{Cntrl}+", " ");
  }

  private Endpoint other() throws Exception {
    Map<String, Object> options = new HashMap<>();
    String uri =
        switch (integration.kind()) {
          case WEBHOOK -> webhook(options);
          case KAFKA -> kafka(options);
          case MQTT -> mqtt(options);
          case MAIL -> mail(options);
          case SYSLOG -> throw new IllegalStateException("syslog needs no component");
        };
    String scheme = uri.substring(0, uri.indexOf(':'));
    if (context.getComponent(scheme) == null) {
      throw new IOException(
          "the component for ["
              + integration.kind().text()
              + "] is missing from the integrations directory of this installation");
    }
    return context.getComponent(scheme).createEndpoint(uri, options);
  }

  private String webhook(Map<String, Object> options) {
    options.put("httpMethod", "POST");
    options.put("connectTimeout", CONNECT_TIMEOUT_MS);
    options.put("soTimeout", RESPONSE_TIMEOUT_MS);
    options.put("responseTimeout", RESPONSE_TIMEOUT_MS);
    return integration.get("url", "");
  }

  private String kafka(Map<String, Object> options) {
    options.put("brokers", integration.get("brokers", ""));
    if (integration.receives()) {
      options.put("groupId", "rulemaker-" + integration.id());
      options.put("autoOffsetReset", "latest");
      options.put("pollTimeoutMs", "500"); // Otherwise the consumer would not stop in time.
    } else {
      options.put("lingerMs", "0");
      options.put("maxBlockMs", CONNECT_TIMEOUT_MS);
      options.put("requestTimeoutMs", CONNECT_TIMEOUT_MS);
      options.put("deliveryTimeoutMs", RESPONSE_TIMEOUT_MS);
    }
    integration
        .parameters()
        .forEach(
            (name, value) -> {
              if (name.indexOf('.') > 0) {
                options.put("additionalProperties." + name, value);
              }
            });
    return "kafka:" + integration.get("topic", "");
  }

  /**
   * Configures an MQTT endpoint with QoS 1: each message is acknowledged and may be delivered more
   * than once.
   */
  private String mqtt(Map<String, Object> options) {
    String server = integration.get("server", "");
    options.put("brokerUrl", server.contains("://") ? server : "tcp://" + server);
    options.put("qos", "1");
    options.put("connectionTimeout", "5"); // seconds
    putUser(options, "userName");
    return "paho-mqtt5:" + integration.get("topic", "");
  }

  private void putUser(Map<String, Object> options, String name) {
    if (!integration.get("user", "").isEmpty()) {
      options.put(name, integration.get("user", ""));
      options.put("password", integration.get("password", ""));
    }
  }

  private String mail(Map<String, Object> options) {
    options.put("from", integration.get("from", ""));
    options.put("to", integration.get("to", ""));
    putUser(options, "username");
    options.put("connectionTimeout", CONNECT_TIMEOUT_MS);
    options.put("useHeaderSubject", "true");
    options.put("mail.smtp.timeout", RESPONSE_TIMEOUT_MS);
    options.put("mail.smtp.starttls.enable", "true");
    String server = integration.get("server", "");
    return server.contains("://") ? server : "smtp://" + server;
  }

  private Map<String, Object> headers(String subject) {
    Map<String, Object> headers = new HashMap<>();
    if (integration.kind() == Integration.Kind.WEBHOOK) {
      headers.put(Exchange.CONTENT_TYPE, "application/json");
      String user = integration.get("user", "");
      String token = integration.get("token", "");
      if (!user.isEmpty()) {
        String both = user + ":" + integration.get("password", "");
        byte[] bytes = both.getBytes(StandardCharsets.UTF_8);
        headers.put("Authorization", "Basic " + Base64.getEncoder().encodeToString(bytes));
      } else if (!token.isEmpty()) {
        headers.put("Authorization", "Bearer " + token);
      }
    } else if (integration.kind() == Integration.Kind.MAIL) {
      headers.put("Subject", subject);
    }
    return headers;
  }

  private Processor syslog() throws IOException {
    URI server = URI.create("udp://" + integration.get("server", ""));
    if (server.getHost() == null) {
      throw new IOException(
          "invalid server [" + integration.get("server", "") + "]; expected HOST[:PORT]");
    }
    return new SyslogSender(server.getHost(), server.getPort() < 0 ? 514 : server.getPort());
  }

  @Override
  public void close() {
    context.stop();
  }
}
