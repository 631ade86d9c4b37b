package io.rulemaker.tools.resource;

import io.rulemaker.cib.Element;
import io.rulemaker.tools.common.ExitStatus;
import java.util.Optional;

/** Deletes the XML element of a resource, or reads and sets its attributes. */
record Definitions(Request request) {

  void getProperty(String name) {
    String value = request.resource().config.definition().get(name);
    if (value != null) {
      request.printValue("properties", name, value);
    }
  }

  void setProperty(String name) {
    request.resource();
    if (request.options.type == null) {
      throw ExitStatus.NOSUCH.exception("Must specify -t with resource type");
    }
    if (request.options.value == null || request.options.value.isEmpty()) {
      throw ExitStatus.NOSUCH.exception("Must supply -v with new value");
    }
    request.edit(
        configuration ->
            element(configuration)
                .orElseThrow(() -> Request.failure(ExitStatus.NOSUCH))
                .set(name, request.options.value));
  }

  void delete() {
    request.wholeResource();
    if (request.options.type == null) {
      throw ExitStatus.NOSUCH
          .orInVersion3(ExitStatus.USAGE)
          .exception("You need to specify a resource type with -t");
    }
    request.edit(configuration -> element(configuration).ifPresent(Element::detach));
  }

  private Optional<Element> element(Element configuration) {
    return Request.definition(configuration, request.options.resource)
        .filter(element -> element.is(request.options.type));
  }
}
