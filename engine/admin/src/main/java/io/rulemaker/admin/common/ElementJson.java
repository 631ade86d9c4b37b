package io.rulemaker.admin.common;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.cib.Element;

/** An XML element that is serialized as JSON, with its tag, attributes and children. */
public record ElementJson(Element element) {
  @JsonValue
  ObjectNode document() {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("element", element.name());
    element.forEachAttribute(json.putObject("attributes")::put);
    element
        .children()
        .forEach(child -> json.withArray("children").add(new ElementJson(child).document()));
    return json;
  }
}
