package io.rulemaker.rules.fact;

/**
 * A meta-attribute of a resource, including values from {@code rsc_defaults}. Members and instances
 * inherit the meta-attributes of their group or clone.
 *
 * @param resource the resource
 * @param name the meta-attribute
 * @param value its value
 * @param implied whether the value is inherited, or the resource is a clone instance
 */
public record ResourceMeta(String resource, String name, String value, boolean implied) {
  /** Creates the fact for a value that is set on the resource itself. */
  public ResourceMeta(String resource, String name, String value) {
    this(resource, name, value, false);
  }
}
