package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.simulator.CibQueries;
import java.util.Optional;

/** Finds the resource failures that a cluster with fencing must recover without an operator. */
final class FencedFailures {
  private FencedFailures() {}

  /**
   * Returns whether fencing is enabled, and an operation with {@code on-fail=fence} has failed on a
   * node where its resource has not stopped since. That is the default for a stop.
   */
  static boolean awaitRecovery(Element cib) {
    return CibQueries.fencingEnabled(cib)
        && cib.descendants("lrm_rsc_op").stream()
            .filter(entry -> entry.id().endsWith("_last_failure_0"))
            .filter(entry -> isFailure(entry) && fences(cib, entry))
            .anyMatch(entry -> !hasStoppedSince(entry) && !isDoubtful(cib, entry));
  }

  /** An agent that can neither check nor stop its resource causes no fencing (ST-28a). */
  private static boolean isDoubtful(Element cib, Element entry) {
    return Holder.read(cib, Holder.REPORTED).stream()
        .filter(holder -> holder.contact() == Holder.Contact.DOUBTFUL)
        .anyMatch(
            holder ->
                holder.node().equals(entry.get("on_node")) && holder.mayHold(entry.parent().id()));
  }

  /** A probe that finds a running resource and a degraded monitor are recorded like failures. */
  private static boolean isFailure(Element entry) {
    return !ExitCode.isHealthy(exitCode(entry));
  }

  private static boolean fences(Element cib, Element entry) {
    return onFail(cib, entry).map("fence"::equals).orElse(isStop(entry));
  }

  private static Optional<String> onFail(Element cib, Element entry) {
    String resource = InstanceIds.stripInstanceNumber(entry.parent().id());
    long intervalMs = Integers.parse(entry.get("interval"), 0);
    return CibQueries.section(cib, "resources").descendants("op").stream()
        .filter(op -> op.has("on-fail") && resource.equals(op.parent().parent().id()))
        .filter(op -> op.get("name").equals(entry.get("operation")))
        .filter(op -> Durations.intervalMs(op.get("interval")) == intervalMs)
        .map(op -> op.get("on-fail"))
        .findFirst();
  }

  private static boolean hasStoppedSince(Element failure) {
    return failure.parent().children("lrm_rsc_op").stream()
        .anyMatch(entry -> callId(entry) > callId(failure) && provesStopped(entry));
  }

  private static boolean provesStopped(Element entry) {
    return isStop(entry)
        ? exitCode(entry) == ExitCode.OK
        : "monitor".equals(entry.get("operation")) && exitCode(entry) == ExitCode.NOT_RUNNING;
  }

  private static int exitCode(Element entry) {
    return Integers.parse(entry.get("rc-code"), ExitCode.ERROR);
  }

  private static boolean isStop(Element entry) {
    return "stop".equals(entry.get("operation"));
  }

  private static int callId(Element entry) {
    return Integers.parse(entry.get("call-id"), 0);
  }
}
