package io.rulemaker.admin;

import io.rulemaker.cib.Element;

/** Configuration fragments for tests. */
public final class FakeClusterParts {
  private FakeClusterParts() {}

  /** Returns resource defaults that keep all resources stopped. */
  public static Element stoppedByDefault() {
    Element defaults = new Element("rsc_defaults");
    defaults
        .add(new Element("meta_attributes").set("id", "rsc-options"))
        .add(
            new Element("nvpair")
                .set("id", "rsc-options-target-role")
                .set("name", "target-role")
                .set("value", "Stopped"));
    return defaults;
  }
}
