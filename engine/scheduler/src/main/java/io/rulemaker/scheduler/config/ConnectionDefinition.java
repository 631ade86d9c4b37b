package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;

/** Builds the definition of an implicit connection to a guest or bundle node (CF-32, BR-8). */
final class ConnectionDefinition {
  private final String id;
  private final ImplicitDefinitions.Block meta;
  private final ImplicitDefinitions.Block parameters;
  private String connectTimeout;

  /**
   * Starts a definition.
   *
   * @param id the ID of the connection and of its node
   * @param launcher the ID of the resource that launches the node
   */
  ConnectionDefinition(String id, String launcher) {
    this.id = id;
    this.meta = new ImplicitDefinitions.Block("meta_attributes", id + "-meta_attributes");
    this.parameters =
        new ImplicitDefinitions.Block("instance_attributes", id + "-instance_attributes");
    meta.add("internal_rsc", "true").add("container", launcher);
  }

  /** Adds a meta-attribute; a null value adds nothing. */
  ConnectionDefinition meta(String name, String value) {
    meta.add(name, value);
    return this;
  }

  /** Sets the address; null for none. */
  ConnectionDefinition address(String address) {
    parameters.add("addr", address);
    return this;
  }

  /** Sets the port; null for none. */
  ConnectionDefinition port(String port) {
    parameters.add("port", port);
    return this;
  }

  /** Configures the start operation with this timeout. */
  ConnectionDefinition connectTimeout(String timeout) {
    this.connectTimeout = timeout;
    return this;
  }

  Element toXml() {
    Element xml = ImplicitDefinitions.primitive(id, "pacemaker", "remote");
    xml.add(meta.toXml());
    Element operations = xml.add(new Element("operations"));
    operations.add(ImplicitDefinitions.operation(id, "monitor", "30s", "30s"));
    if (connectTimeout != null) {
      operations.add(ImplicitDefinitions.operation(id, "start", "0", connectTimeout));
    }
    if (!parameters.isEmpty()) {
      xml.add(parameters.toXml());
    }
    return xml;
  }
}
