package io.rulemaker.transport.integration;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.apache.camel.Component;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.impl.DefaultCamelContext;

/** Sends messages to one endpoint of a Camel component that is not on the class path. */
final class ComponentProducer implements AutoCloseable {
  private final DefaultCamelContext context;
  private final Endpoint endpoint;
  private final ProducerTemplate producer;

  /** Creates the endpoint. The options are kept out of the URI, so they need no escaping. */
  ComponentProducer(String uri, Map<String, Object> options) throws Exception {
    context = withComponents(() -> CamelContexts.create(CamelComponentLoader.loader()));
    try {
      endpoint = withComponents(() -> start(context, uri, options));
      producer = context.createProducerTemplate();
    } catch (Exception e) { // Camel declares the generic Exception.
      context.stop();
      throw e;
    }
  }

  private static Endpoint start(
      DefaultCamelContext context, String uri, Map<String, Object> options) throws Exception {
    context.start();
    String scheme = uri.substring(0, uri.indexOf(':'));
    Component component = context.getComponent(scheme);
    if (component == null) {
      throw new IntegrationException(
          "component '" + scheme + "' is missing from the integrations directory");
    }
    Endpoint endpoint =
        Objects.requireNonNull(component.createEndpoint(uri, new HashMap<>(options)));
    context.addService(endpoint);
    return endpoint;
  }

  /** Sends a message, and waits until the peer has accepted it. */
  void send(String body, Map<String, Object> headers) throws Exception {
    Exchange exchange = endpoint.createExchange();
    exchange.setProperty(Exchange.CHARSET_NAME, UTF_8.name());
    exchange.getMessage().setBody(body);
    headers.forEach(exchange.getMessage()::setHeader);
    Exception failure = withComponents(() -> producer.send(endpoint, exchange)).getException();
    if (failure != null) {
      throw failure;
    }
  }

  /** Runs a task with the context class loader that the components' libraries require. */
  private static <T> T withComponents(Callable<T> task) throws Exception {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(CamelComponentLoader.loader());
    try {
      return task.call();
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  @Override
  public void close() {
    producer.stop();
    context.stop();
  }
}
