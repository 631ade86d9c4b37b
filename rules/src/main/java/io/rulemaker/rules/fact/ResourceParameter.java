package io.rulemaker.rules.fact;

/**
 * A parameter of a primitive, evaluated without node-specific values.
 *
 * @param resource the primitive
 * @param name the parameter name
 * @param value the parameter value
 * @param implied whether the resource is a clone instance, which has the parameters of the cloned
 *     primitive
 */
public record ResourceParameter(String resource, String name, String value, boolean implied) {
  /** Creates the fact for a primitive that is not a clone instance. */
  public ResourceParameter(String resource, String name, String value) {
    this(resource, name, value, false);
  }
}
