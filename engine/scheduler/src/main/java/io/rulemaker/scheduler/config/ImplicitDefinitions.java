package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import java.util.Map;

/** Builds the XML of implicit resources, which are then read like configured ones. */
final class ImplicitDefinitions {
  private ImplicitDefinitions() {}

  /** A builder for a set of name-value pairs, such as {@code meta_attributes}. */
  static final class Block {
    final Element xml;

    Block(String tag, String id) {
      xml = new Element(tag).set("id", id);
    }

    /** Adds a name-value pair, unless the value is null. */
    Block add(String name, String value) {
      if (value != null) {
        xml.addPair(xml.id() + "-" + name, name, value);
      }
      return this;
    }
  }

  /** Creates an {@code ocf:heartbeat} primitive that is monitored every minute. */
  static Element monitored(String id, String type, Block parameters) {
    Element xml = primitive(id, "heartbeat", type);
    xml.add(parameters.xml);
    xml.add(new Element("operations")).add(operation(id, "monitor", "60s", null));
    return xml;
  }

  /**
   * Creates the connection to a guest or bundle node (CF-32, BR-8).
   *
   * @param id the id of the connection and of its node
   * @param launcher the id of the resource that launches the node
   * @param settings the meta-attributes of a guest's launcher, such as {@code remote-addr}
   */
  static Element connection(String id, String launcher, Map<String, String> settings) {
    Element xml = primitive(id, "pacemaker", "remote");
    xml.add(
        new Block("meta_attributes", id + "-meta_attributes")
            .add("internal_rsc", "true")
            .add("container", launcher)
            .add("allow-migrate", settings.get("remote-allow-migrate"))
            .add("is-managed", settings.get("is-managed"))
            .xml);
    Element operations = xml.add(new Element("operations"));
    operations.add(operation(id, "monitor", "30s", "30s"));
    if (settings.containsKey("remote-connect-timeout")) {
      operations.add(operation(id, "start", "0", settings.get("remote-connect-timeout")));
    }
    Block parameters =
        new Block("instance_attributes", id + "-instance_attributes")
            .add("addr", settings.get("remote-addr"))
            .add("port", settings.get("remote-port"));
    if (!parameters.xml.children().isEmpty()) {
      xml.add(parameters.xml);
    }
    return xml;
  }

  private static Element primitive(String id, String provider, String type) {
    return new Element("primitive")
        .set("id", id)
        .set("class", "ocf")
        .set("provider", provider)
        .set("type", type);
  }

  /** Creates an operation. A null timeout is omitted. */
  private static Element operation(String resource, String name, String interval, String timeout) {
    return new Element("op")
        .set("id", resource + "-" + name + "-" + interval)
        .set("interval", interval)
        .set("name", name)
        .set("timeout", timeout);
  }

  /** Replaces each character that is invalid in an XML ID with a dot (BR-8). */
  static String xmlId(String text) {
    return text.replaceAll("[^\\p{javaLetterOrDigit}_.-]", ".");
  }
}
