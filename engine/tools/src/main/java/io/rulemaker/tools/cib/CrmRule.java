package io.rulemaker.tools.cib;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Dates;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.config.DateCondition;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.tools.common.CibXml;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.OutputOptions;
import io.rulemaker.tools.common.Tool;
import io.rulemaker.tools.common.ToolException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code crm_rule}: reports whether rules with a date expression are in effect. */
public final class CrmRule extends Tool {
  @Mixin final OutputOptions outputOptions = new OutputOptions();

  @Option(
      names = {"-c", "--check"},
      description = "Check whether the rules given by --rule are in effect.")
  private boolean check;

  @Option(
      names = {"-r", "--rule"},
      paramLabel = "ID",
      description = "ID of a rule to check. May be repeated.")
  private List<String> rules = new ArrayList<>();

  @Option(
      names = {"-d", "--date"},
      paramLabel = "DATE",
      description = "Evaluate the rules at this date and time (default: now).")
  private String date;

  @Option(
      names = {"-X", "--xml-text"},
      paramLabel = "XML",
      description = "Read the CIB from this XML string, or from standard input if XML is '-'.")
  private String text;

  @Option(
      names = {"-V", "--verbose"},
      description = "Accepted for compatibility; there is no debug output.")
  private boolean[] verbose;

  @Override
  protected ExitStatus run() {
    if (!check) {
      throw ExitStatus.USAGE.exception("No mode operation given");
    }
    if (rules.isEmpty()) {
      throw ExitStatus.USAGE.exception("--check requires use of --rule=");
    }
    if (call.process().variable("TZ").isPresent()) {
      call.process().requireOwnProcess(); // The node service has another default time zone.
    }
    long now = Cibs.nowSeconds();
    long time =
        date == null
            ? now
            : Dates.parse(date, now, ZoneId.systemDefault())
                .orElseThrow(
                    () -> ExitStatus.DATAERR.exception("Invalid date specified: '%s'", date));
    Cluster cluster = new Cluster(CibXml.withoutComments(read()), time, PolicySet.builtIn());
    ExitStatus result = ExitStatus.OK;
    for (String id : rules) {
      ExitStatus status = check(cluster, id);
      output.xml().add("rule-check").set("rule-id", id).set("rc", status.code());
      result = status == ExitStatus.OK ? result : status;
    }
    return result;
  }

  private Element read() {
    if (text == null) {
      return call.admin().state().cib();
    }
    return text.equals("-")
        ? CibXml.read(null, call.process())
            .orElseThrow(() -> ExitStatus.DATAERR.exception("Couldn't parse input from STDIN\n"))
        : CibXml.parse(text)
            .orElseThrow(
                () -> ExitStatus.DATAERR.exception("Couldn't parse input string: %s\n", text));
  }

  private ExitStatus check(Cluster cluster, String id) {
    Element expression;
    try {
      expression = dateExpression(cluster.cib, id);
    } catch (ToolException e) {
      output.error(
          "Could not determine whether rule %s is in effect: %s".formatted(id, e.getMessage()));
      return e.status();
    }
    ExitStatus status =
        switch (DateCondition.timing(calendar(cluster, expression), expression)) {
          case EARLY -> ExitStatus.NOT_YET_IN_EFFECT;
          case WITHIN -> ExitStatus.OK;
          case LATE -> ExitStatus.EXPIRED;
          case MALFORMED -> ExitStatus.INDETERMINATE;
        };
    output.line(
        switch (status) {
          case OK ->
              expression.child("date_spec") == null
                  ? "Rule %s is still in effect"
                  : "Rule %s satisfies conditions";
          case EXPIRED -> "Rule %s is expired";
          case NOT_YET_IN_EFFECT -> "Rule %s has not yet taken effect";
          default -> "Could not determine whether rule %s is in effect";
        },
        id);
    return status;
  }

  /** A date_spec is compared with --date literally, ignoring the date's UTC offset. */
  private Cluster calendar(Cluster cluster, Element expression) {
    if (date == null || expression.child("date_spec") == null) {
      return cluster;
    }
    long written =
        Dates.parse(Dates.withoutOffset(date), Cibs.nowSeconds(), cluster.zone).orElseThrow();
    return new Cluster(cluster.cib, written, cluster.policies);
  }

  private static Element dateExpression(Element cib, String id) {
    List<Element> expressions =
        cib.descendants("rule").stream()
            .filter(rule -> id.equals(rule.id()))
            .findFirst()
            .orElseThrow(() -> ExitStatus.NOSUCH.exception("Rule not found"))
            .descendants("date_expression");
    if (expressions.size() != 1) {
      throw ExitStatus.UNIMPLEMENT_FEATURE.exception(
          expressions.isEmpty()
              ? "Rule does not have a date expression"
              : "Rule has more than one date expression");
    }
    Element expression = expressions.get(0);
    Element fields = expression.child("date_spec");
    if ("date_spec".equals(expression.get("operation"))
        && (fields == null || !fields.has("years") || fields.has("moon"))) {
      throw ExitStatus.UNIMPLEMENT_FEATURE.exception(
          "Rule must either not use date_spec, or use date_spec with years= but not moon=");
    }
    return expression;
  }
}
