package io.rulemaker.admin.common;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.Recording.Decided;
import io.rulemaker.controller.Recording.SegmentBegun;
import io.rulemaker.controller.Recording.StepTaken;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.status.Digests;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * Replaces the passwords in the successive entries of one recording. Each distinct password gets
 * its own pseudonym, so that a replay still restarts a resource whose password has changed.
 */
@NullMarked
public final class RecordingRedactor {
  private static final List<String> DIGESTS = List.of("op-digest", "op-restart-digest");

  private final Secrets secrets = new Secrets();
  private final Map<String, String> pseudonyms = new HashMap<>();

  /** Returns an entry without passwords. The argument is not modified. */
  public Recording redact(Recording entry) {
    return entry instanceof SegmentBegun checkpoint
        ? checkpoint(checkpoint)
        : step((StepTaken) entry);
  }

  private SegmentBegun checkpoint(SegmentBegun original) {
    // The private parameters must stay the same within a segment, because its digests cover them.
    secrets.learn(original.cib());
    Element cib = xml(original.cib());
    if (!pseudonyms.isEmpty()) {
      replaceDigests(original.cib(), cib, original.atMs() / 1000);
    }
    return new SegmentBegun(
        original.atMs(),
        original.controller(),
        cib,
        original.transitions(),
        original.timers(),
        original.failedFencings(),
        texts(original.causes()),
        original.ownPolicies(),
        original.holders());
  }

  /** A digest allows guessing a password. Its replacement is outdated if the original was. */
  private static void replaceDigests(Element original, Element redacted, long now) {
    List<Element> recorded = original.descendants("lrm_rsc_op");
    List<Element> expected = withCurrentDigests(original, now);
    List<Element> replacements = withCurrentDigests(redacted, now);
    List<Element> operations = redacted.descendants("lrm_rsc_op");
    for (int i = 0; i < operations.size(); i++) {
      Element operation = operations.get(i).set("op-secure-digest", null);
      for (String name : DIGESTS) {
        if (operation.has(name)) {
          boolean current = Objects.equals(recorded.get(i).get(name), expected.get(i).get(name));
          operation.set(name, current ? replacements.get(i).get(name) : "outdated");
        }
      }
    }
  }

  /** Returns the operation history as it would be after a restart of all resources. */
  private static List<Element> withCurrentDigests(Element cib, long now) {
    Element copy = cib.copy();
    Digests.of(new Scheduler(PolicySet.builtIn()).observe(new ClusterSnapshot(copy, now)))
        .rewrite();
    return copy.descendants("lrm_rsc_op");
  }

  private StepTaken step(StepTaken step) {
    return new StepTaken(
        step.atMs(),
        step.events().stream().map(this::event).toList(),
        step.decisions().stream().map(this::decision).toList(),
        step.ending(),
        step.disabledPolicies());
  }

  private Decided decision(Decided decision) {
    return new Decided(
        decision.transition(), texts(decision.causes()), decision.summary(), xml(decision.graph()));
  }

  private Event event(Event event) {
    if (event instanceof Event.ConfigurationChanged change) {
      return new Event.ConfigurationChanged(
          xml(change.configuration()),
          secrets.without(change.what()),
          change.origin(),
          change.adminEpoch());
    } else if (event instanceof Event.OperationFinished done) {
      OperationRequest request = done.request();
      return new Event.OperationFinished(
          done.key(),
          done.node(),
          request.with(request.agent(), values(request.parameters()), values(request.meta())),
          done.result()); // The node has redacted the agent's output.
    } else if (event instanceof Event.AttributeChanged change && change.value() != null) {
      return new Event.AttributeChanged(
          change.node(),
          change.name(),
          value(change.name(), change.value()),
          change.forAgents(),
          change.set(),
          change.unread());
    }
    return event;
  }

  /** Redacts a copy of a CIB, a configuration or a transition graph. */
  private Element xml(Element original) {
    Element copy = original.copy();
    // No decision depends on the console's accounts, on integrations or on alerts.
    for (Element configuration : copy.findAll(each -> each.is("configuration"))) {
      ConsoleSettings.removeFrom(configuration);
      configuration.removeChildren(each -> each.is(Integration.SECTION) || each.is("alerts"));
    }
    copy.walk(this::redactInPlace);
    return copy;
  }

  private void redactInPlace(Element element) {
    element.removeChildren(Element::isComment);
    if (element.is("attributes")) {
      element
          .copyWithoutChildren()
          .forEachAttribute((name, value) -> element.set(name, value(name, value)));
      return;
    }
    if (element.has("value")) {
      String name = element.get("name", element.get("attribute", ""));
      element.set("value", value(name, element.get("value", "")));
    }
    if (element.has("description")) {
      element.set("description", secrets.without(element.get("description", "")));
    }
  }

  private Map<String, String> values(Map<String, String> original) {
    Map<String, String> clean = new TreeMap<>();
    original.forEach((name, value) -> clean.put(name, value(name, value)));
    return clean;
  }

  private String value(String name, String value) {
    boolean isSwitch = value.matches("(?i)true|false|yes|no|on|off|0|1|");
    return !isSwitch && secrets.holdsSecret(name, value)
        ? pseudonyms.computeIfAbsent(value, any -> "REDACTED-" + (pseudonyms.size() + 1))
        : value;
  }

  private List<String> texts(List<String> lines) {
    return lines.stream().map(secrets::without).toList();
  }
}
