package io.rulemaker.admin.analysis;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.analysis.guard.OscillationDetector;
import io.rulemaker.analysis.survive.DecisionDifference;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.text.ClusterReader.Status;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Schedules one input with the active policies and again with the shadow policies. Runs in a
 * separate process, so that a failure cannot affect the service. Takes the scheduler input file as
 * its argument, reads the active policies from standard input ({@link #input}), and writes the
 * differences to standard output, one per line.
 */
public final class ShadowDecision {
  private ShadowDecision() {}

  /** Returns the standard input for this process: a CIB that contains only the active policies. */
  public static String input(List<PolicySource> active) {
    Element cib = new Element("cib");
    Element configuration = cib.add(new Element("configuration"));
    active.forEach(policy -> ConfiguredPolicies.put(configuration, policy));
    return CibWriter.write(cib);
  }

  /** Reads the active policies from standard input. */
  static List<PolicySource> readActivePolicies() throws IOException, CibException {
    String policies = new String(System.in.readAllBytes(), StandardCharsets.UTF_8);
    return ConfiguredPolicies.of(CibReader.parse(policies, "active policies"));
  }

  /** Runs the comparison and prints the differences. */
  public static void main(String[] args) throws IOException, CibException {
    List<PolicySource> active = readActivePolicies();
    Element cib = ClusterReader.read(Path.of(args[0]), Status.NONE);
    PrintStream out = new PrintStream(System.out, false, StandardCharsets.UTF_8);
    difference(active, cib).forEach(out::println);
    out.flush();
  }

  /**
   * Returns how the shadow policies' decision differs from the active policies' decision. Adds a
   * line with the reason if the shadow policies would be rejected or disabled.
   */
  static List<String> difference(List<PolicySource> active, Element cib) {
    ClusterSnapshot snapshot = new ClusterSnapshot(cib, Cibs.decisionTime(cib, 0));
    List<PolicySource> all = ConfiguredPolicies.promoted(active, ConfiguredPolicies.shadows(cib));
    List<String> lines = new ArrayList<>();
    try {
      List<String> real = decide(active, snapshot).summary().lines();
      Decision shadow = decide(all, snapshot);
      DecisionDifference difference = DecisionDifference.of(real, shadow.summary().lines());
      difference.onlyThen().forEach(line -> lines.add("- " + line));
      difference.onlyNow().forEach(line -> lines.add("+ " + line));
      OscillationDetector.check(snapshot, shadow);
    } catch (PolicyException e) {
      lines.add("would be rejected: " + String.join("; ", e.problems()));
    } catch (PolicyFailure e) {
      lines.add("would be disabled: " + e.getMessage());
    }
    return lines;
  }

  private static Decision decide(List<PolicySource> policies, ClusterSnapshot snapshot)
      throws PolicyException {
    PolicySet builtIn = PolicySet.builtIn();
    return new Scheduler(
            policies.isEmpty() ? builtIn : builtIn.with(UserPolicies.compile(policies)))
        .schedule(snapshot);
  }
}
