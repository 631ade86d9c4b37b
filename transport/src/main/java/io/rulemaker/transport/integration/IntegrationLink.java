package io.rulemaker.transport.integration;

import io.rulemaker.cib.integration.Integration;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.StartupSummaryLevel;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.support.PluginHelper;
import org.apache.camel.util.function.ThrowingRunnable;

/**
 * Connects the cluster to one external system through a dedicated Camel route. Only one thread may
 * send at a time. Exception messages may be shown to every user; their causes may contain secrets.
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

  /** Creates a link that loads Camel's components from the given class loader when it is opened. */
  public IntegrationLink(Integration integration, ClassLoader components) {
    this.integration = integration;
    this.components = components;
  }

  /** Opens the route for sending. */
  public void open() throws IOException {
    if (integration.kind() == Integration.Kind.SYSLOG) {
      start(routes -> routes.from(ENTRY).process(syslog()));
    } else {
      start(routes -> routes.from(ENTRY).to(endpoint()).process(IntegrationLink::requireSuccess));
    }
    producer = context.createProducerTemplate();
  }

  /** Opens the route for receiving. If the listener throws, the message is redelivered. */
  public void open(Consumer<String> listener) throws IOException {
    Processor receiver = exchange -> listener.accept(exchange.getMessage().getBody(String.class));
    start(routes -> routes.from(endpoint()).process(receiver));
  }

  private void start(LambdaRouteBuilder definition) throws IOException {
    Optional<String> problem = integration.problem(); // now that secret references are resolved
    if (problem.isPresent()) {
      throw new IOException(problem.get());
    }
    context.setApplicationContextClassLoader(components);
    PluginHelper.getPackageScanClassResolver(context).addClassLoader(components);
    withComponents(context::build); // Scans for type converters, including those of the components.
    context.setStartupSummaryLevel(StartupSummaryLevel.Off);
    context.getShutdownStrategy().setTimeUnit(TimeUnit.SECONDS);
    context.getShutdownStrategy().setTimeout(STOP_TIMEOUT_S);
    context.getShutdownStrategy().setSuppressLoggingOnTimeout(true);
    LambdaRouteBuilder withoutRetries =
        routes -> {
          routes.errorHandler(routes.noErrorHandler());
          definition.accept(routes);
        };
    withComponents(() -> RouteBuilder.addRoutes(context, withoutRetries));
    withComponents(context::start);
  }

  /** Sends an event with a one-line summary, and waits until the external system accepts it. */
  public void send(String subject, String json) throws IOException {
    withComponents(() -> producer.sendBodyAndHeaders(ENTRY, json, headers(subject)));
  }

  private static void requireSuccess(Exchange exchange) throws Failure {
    Integer status = exchange.getMessage().getHeader(Exchange.HTTP_RESPONSE_CODE, Integer.class);
    if (status != null && status / 100 != 2) {
      throw new Failure("the server responded with status " + status);
    }
  }

  /** A failure whose message contains no text from a library or another system. */
  private static final class Failure extends IOException {
    private static final long serialVersionUID = 1L;

    Failure(String message) {
      super(message);
    }
  }

  /** Runs a task with the context class loader that the components' libraries require. */
  private void withComponents(ThrowingRunnable<Exception> work) throws IOException {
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
   * Describes a failure for the cluster status. The messages of libraries are not used, because
   * they quote parameters, files and responses.
   */
  private static String reason(Throwable thrown) {
    Throwable cause = thrown;
    while (cause.getCause() != null && !(cause instanceof SSLException)) {
      cause = cause.getCause();
    }
    if (cause instanceof Failure) {
      return cause.getMessage();
    } else if (String.valueOf(cause.getMessage()).startsWith("STARTTLS is required")) {
      return "the server does not offer STARTTLS, which is required with a password";
    } else if (cause instanceof UnknownHostException) {
      return "unknown host";
    } else if (cause instanceof ConnectException) {
      return "connection refused";
    } else if (cause instanceof SSLException) {
      return "the TLS handshake failed";
    }
    String type = cause.getClass().getSimpleName();
    return type.contains("Timeout") ? "timed out" : "the client failed with " + type;
  }

  private Endpoint endpoint() throws Exception {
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
      throw new Failure("component '" + scheme + "' is missing from the integrations directory");
    }
    return context.getComponent(scheme).createEndpoint(uri, options);
  }

  private String webhook(Map<String, Object> options) {
    options.put("httpMethod", "POST");
    options.put("connectTimeout", CONNECT_TIMEOUT_MS);
    options.put("soTimeout", RESPONSE_TIMEOUT_MS);
    options.put("responseTimeout", RESPONSE_TIMEOUT_MS);
    options.put("throwExceptionOnFailure", "false");
    options.put("ignoreResponseBody", "true");
    // Camel would interpret a query string as its own options, so the rest of the URL is passed in
    // headers.
    return url().getScheme() + "://" + url().getRawAuthority().replaceFirst(".*@", "");
  }

  private URI url() {
    return URI.create(integration.get("url", ""));
  }

  private String kafka(Map<String, Object> options) {
    options.put("brokers", integration.get("brokers", ""));
    if (integration.receives()) {
      options.put("groupId", "rulemaker-" + integration.id());
      options.put("autoOffsetReset", "latest");
      // A short poll lets the consumer stop promptly on shutdown.
      options.put("pollTimeoutMs", "500");
    } else {
      options.put("lingerMs", "0");
      options.put("maxBlockMs", CONNECT_TIMEOUT_MS);
      options.put("requestTimeoutMs", CONNECT_TIMEOUT_MS);
      options.put("deliveryTimeoutMs", RESPONSE_TIMEOUT_MS);
    }
    for (Map.Entry<String, String> parameter : integration.parameters().entrySet()) {
      if (parameter.getKey().equals("acks")) {
        options.put("requestRequiredAcks", parameter.getValue());
      } else if (parameter.getKey().indexOf('.') > 0) {
        options.put("additionalProperties." + parameter.getKey(), parameter.getValue());
      }
    }
    return "kafka:" + integration.get("topic", "");
  }

  /**
   * Sets the MQTT options and returns the endpoint URI. With QoS 1, each message is acknowledged,
   * and may be delivered more than once.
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
    options.put("mail.smtps.timeout", RESPONSE_TIMEOUT_MS);
    options.put("mail.smtp.starttls.enable", "true");
    options.put("mail.smtp.starttls.required", String.valueOf(options.containsKey("password")));
    String server = integration.get("server", "");
    return server.contains("://") ? server : "smtp://" + server;
  }

  private Map<String, Object> headers(String subject) {
    Map<String, Object> headers = new HashMap<>();
    if (integration.kind() == Integration.Kind.WEBHOOK) {
      headers.put(Exchange.CONTENT_TYPE, "application/json");
      headers.put(Exchange.HTTP_PATH, url().getRawPath());
      headers.put(Exchange.HTTP_RAW_QUERY, url().getRawQuery());
      String user = integration.get("user", "");
      String token = integration.get("token", "");
      String credentials =
          user.isEmpty() ? url().getUserInfo() : user + ":" + integration.get("password", "");
      if (credentials != null) {
        byte[] bytes = credentials.getBytes(StandardCharsets.UTF_8);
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
      throw new Failure("invalid server: expected HOST[:PORT]");
    }
    return new SyslogSender(server.getHost(), server.getPort() < 0 ? 514 : server.getPort());
  }

  @Override
  public void close() {
    context.stop();
  }
}
