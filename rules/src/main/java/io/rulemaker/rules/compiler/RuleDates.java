package io.rulemaker.rules.compiler;

import io.rulemaker.rules.fact.DecisionTime;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import org.drools.drl.ast.descr.AttributeDescr;
import org.drools.drl.ast.descr.ExistsDescr;
import org.drools.drl.ast.descr.ExprConstraintDescr;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.PatternDescr;
import org.drools.drl.ast.descr.RuleDescr;

/**
 * Turns the attributes {@code date-effective} and {@code date-expires} into conditions on the time
 * of the decision. Drools would read the dates in the time zone of the host, and would not retract
 * the conclusions of a rule that expires.
 */
final class RuleDates {
  private static final DateTimeFormatter FORMAT =
      new DateTimeFormatterBuilder()
          .parseCaseInsensitive()
          .appendPattern("d-MMM-yyyy")
          .toFormatter(Locale.ENGLISH);

  private RuleDates() {}

  /** Edits the rules in place, and returns whether any has a date. */
  static boolean toConditions(PackageDescr policy) throws Rejection {
    boolean found = false;
    for (RuleDescr rule : policy.getRules()) {
      found |= toCondition(policy, rule, "date-effective", ">=");
      found |= toCondition(policy, rule, "date-expires", "<");
    }
    return found;
  }

  private static boolean toCondition(
      PackageDescr policy, RuleDescr rule, String attribute, String operator) throws Rejection {
    AttributeDescr date = rule.getAttributes().remove(attribute);
    if (date == null) {
      return false;
    }
    if (policy.getRules().stream()
        .anyMatch(other -> rule.getName().equals(other.getParentName()))) {
      throw new Rejection(
          rule.getLine(),
          "a rule with " + attribute + " cannot be extended; extend a rule without dates");
    }
    try {
      long seconds =
          LocalDate.parse(date.getValue(), FORMAT).atStartOfDay().toEpochSecond(ZoneOffset.UTC);
      PatternDescr time = new PatternDescr(DecisionTime.class.getName());
      time.addConstraint(new ExprConstraintDescr("epochSeconds " + operator + seconds + "L"));
      rule.getLhs().addDescr(new ExistsDescr(time));
      return true;
    } catch (DateTimeParseException e) {
      throw new Rejection(
          rule.getLine(), "invalid " + attribute + "; write a date such as \"31-Jan-2027\"");
    }
  }
}
