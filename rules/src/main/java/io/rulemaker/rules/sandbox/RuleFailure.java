package io.rulemaker.rules.sandbox;

/** Thrown when a rule fails at run time. The message states the facts, problem and remedy. */
public final class RuleFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient RuleSite site;

  /** Creates a failure. {@code what} is the text that follows the name of the rule. */
  public RuleFailure(RuleSite site, String what, Throwable cause) {
    super(what, cause, false, false);
    this.site = site;
  }

  public RuleSite site() {
    return site;
  }
}
