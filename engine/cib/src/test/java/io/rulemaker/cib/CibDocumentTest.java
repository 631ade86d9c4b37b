package io.rulemaker.cib;

import static org.junit.jupiter.api.Assertions.assertSame;

import org.junit.jupiter.api.Test;

/** Tests the lookup of sections and references. */
class CibDocumentTest {
  private final Element cib = new Element("cib");
  private final Element configuration = cib.getOrCreateChild("configuration");
  private final Element nodeState = cib.getOrCreateChild("status").add("node_state", "executor");

  @Test
  void transientAttributeSetCannotMakeAReferenceAmbiguous() {
    Element parameters = configuration.add("instance_attributes", "db-params");
    nodeState.add("instance_attributes", "db-params");

    Element reference = new Element("instance_attributes").set("id-ref", "db-params");

    assertSame(parameters, new CibDocument(cib).resolve(reference));
  }
}
