package io.rulemaker.rules;

import io.rulemaker.rules.Conclusions.Support;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.drools.tms.LogicalDependency;
import org.drools.tms.SimpleMode;
import org.drools.tms.agenda.TruthMaintenanceSystemInternalMatch;
import org.drools.tms.beliefsystem.simple.SimpleBeliefSet;
import org.kie.api.definition.rule.Rule;
import org.kie.api.event.rule.AfterMatchFiredEvent;
import org.kie.api.event.rule.BeforeMatchFiredEvent;
import org.kie.api.event.rule.DefaultAgendaEventListener;
import org.kie.api.event.rule.ObjectDeletedEvent;
import org.kie.api.event.rule.ObjectInsertedEvent;
import org.kie.api.event.rule.ObjectUpdatedEvent;
import org.kie.api.event.rule.RuleRuntimeEventListener;
import org.kie.api.runtime.rule.FactHandle;
import org.kie.api.runtime.rule.Match;

/**
 * Copies the conclusions of a Drools session to {@link Conclusions}. Drools reports only the first
 * insertion of equal conclusions and the last retraction. As an agenda listener, this class also
 * records the matched facts, and reads the other rules from the truth maintenance system.
 */
final class ConclusionMirror extends DefaultAgendaEventListener
    implements RuleRuntimeEventListener {
  /** Puts built-in rules first, and makes the order independent of the firing order. */
  private static final Comparator<Derivation> ORDER =
      Comparator.comparing((Derivation rule) -> Phase.ofPackage(rule.policy()).isEmpty())
          .thenComparing(Derivation::policy)
          .thenComparing(Derivation::rule);

  private static final int UNREAD = -1;

  final Conclusions conclusions = new Conclusions();
  private final Function<Rule, Derivation> derivations;

  /** The matches of each conclusion that has several, and their number when they were last read. */
  private final Map<SimpleBeliefSet, Integer> shared = new IdentityHashMap<>();

  private List<Object> matched = List.of();

  ConclusionMirror(Function<Rule, Derivation> derivations) {
    this.derivations = derivations;
  }

  @Override
  public void objectInserted(ObjectInsertedEvent event) {
    if (event.getRule() != null) {
      conclusions.add(event.getObject(), new Support(derivations.apply(event.getRule()), matched));
    }
  }

  @Override
  public void objectUpdated(ObjectUpdatedEvent event) {}

  @Override
  public void objectDeleted(ObjectDeletedEvent event) {
    conclusions.remove(event.getOldObject());
  }

  @Override
  public void beforeMatchFired(BeforeMatchFiredEvent event) {
    matched = factsOf(event.getMatch());
  }

  @Override
  public void afterMatchFired(AfterMatchFiredEvent event) {
    if (event.getMatch() instanceof TruthMaintenanceSystemInternalMatch<?> match
        && match.getLogicalDependencies() != null) {
      for (LogicalDependency<?> each = match.getLogicalDependencies().getFirst();
          each != null;
          each = each.getNext()) {
        if (each.getJustified() instanceof SimpleBeliefSet matches && matches.size() > 1) {
          shared.put(matches, UNREAD);
        }
      }
    }
  }

  /** Updates the rules of the conclusions whose matches have changed. Call it after firing. */
  void update() {
    shared.replaceAll(
        (matches, known) -> {
          if (!matches.isEmpty() && matches.size() != known) {
            FactHandle handle = matches.getFactHandle();
            conclusions.replaceSupports(handle.getObject(), supports(matches));
          }
          return matches.size();
        });
    shared.values().removeIf(size -> size <= 1);
  }

  private List<Support> supports(SimpleBeliefSet matches) {
    Map<Derivation, Support> byRule = new TreeMap<>(ORDER);
    for (SimpleMode each = matches.getLast(); each != null; each = each.getPrevious()) {
      Match match = each.getObject().getJustifier();
      byRule.computeIfAbsent(
          derivations.apply(match.getRule()), rule -> new Support(rule, factsOf(match)));
    }
    return List.copyOf(byRule.values());
  }

  private static List<Object> factsOf(Match match) {
    return match.getObjects().stream().filter(Record.class::isInstance).toList();
  }
}
