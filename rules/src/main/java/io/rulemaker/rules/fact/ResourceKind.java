package io.rulemaker.rules.fact;

/** The type of a resource. */
public enum ResourceKind {
  PRIMITIVE,
  GROUP,
  CLONE,
  BUNDLE
}
