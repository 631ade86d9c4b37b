package io.rulemaker.cib.option;

import java.util.List;
import java.util.Set;

/**
 * One row of the option table.
 *
 * @param name the name that code, messages and documentation use
 * @param alias another name of the same option; empty if there is none
 * @param type a type of Pacemaker's metadata, such as {@code duration}, {@code score} or {@code
 *     select}
 * @param values the values of a {@code select}, including the obsolete ones; otherwise empty
 * @param obsoleteValues the values that are accepted, but that Pacemaker 3 no longer lists
 * @param defaultValue empty if there is no default, or if it depends on other settings
 * @param description one sentence without a final period
 */
public record OptionDefinition(
    String name,
    String alias,
    String type,
    List<String> values,
    List<String> obsoleteValues,
    String defaultValue,
    Set<Flag> flags,
    String description) {

  /** The properties that an option can have. The table spells them in lower case. */
  public enum Flag {
    /** Clients hide the option by default. */
    ADVANCED,
    /** The cluster or a client sets the option, rather than an operator. */
    GENERATED,
    /** The option is omitted from the metadata for pcs and crmsh. */
    UNLISTED,
    /** Validation checks the value against the type, because the option's reader does not. */
    CHECKED,
    /** The option has no effect. */
    IGNORED,
    /** Pacemaker does not have the option. */
    OWN
  }

  /** Returns whether the option has a flag. */
  public boolean is(Flag flag) {
    return flags.contains(flag);
  }

  /** Returns the name, followed by the alias if there is one. */
  public List<String> names() {
    return alias.isEmpty() ? List.of(name) : List.of(name, alias);
  }

  /** Returns the values of a {@code select} that are not obsolete. */
  public List<String> currentValues() {
    return values.stream().filter(value -> !obsoleteValues.contains(value)).toList();
  }
}
