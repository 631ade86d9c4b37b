package io.rulemaker.rules;

import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.kie.api.KieBase;
import org.kie.api.KieServices;
import org.kie.api.definition.rule.Rule;
import org.kie.api.event.rule.BeforeMatchFiredEvent;
import org.kie.api.event.rule.DefaultAgendaEventListener;
import org.kie.api.event.rule.DefaultRuleRuntimeEventListener;
import org.kie.api.event.rule.ObjectDeletedEvent;
import org.kie.api.event.rule.ObjectInsertedEvent;
import org.kie.api.runtime.KieSession;
import org.kie.api.runtime.KieSessionConfiguration;
import org.kie.api.runtime.conf.KeepReferenceOption;
import org.kie.api.runtime.rule.FactHandle;

/**
 * Evaluates rules incrementally, updating the conclusions as the facts change. Must be closed after
 * use. Not thread-safe.
 */
public final class PolicySession implements AutoCloseable {
  /** Session options that stop a knowledge base from retaining its sessions in memory. */
  private static final KieSessionConfiguration CONFIGURATION = configuration();

  private final KieSession session;
  private final Supplier<Consumer<Runnable>> newLimits;
  private Consumer<Runnable> limits;
  private final Conclusions conclusions = new Conclusions();
  private final Map<Object, FactHandle> handles = new IdentityHashMap<>();

  /** The facts that the firing rule matched; null if justifications are not needed. */
  private List<Object> matched;

  /**
   * Creates a session with no facts.
   *
   * @param limits supplies, for each decision, a runner that executes the rules within an
   *     evaluation budget
   * @param keepMatches whether to keep the facts from which conclusions are drawn
   */
  PolicySession(
      KieBase base,
      Function<Rule, Derivation> derivations,
      Supplier<Consumer<Runnable>> limits,
      boolean keepMatches) {
    this.session = base.newKieSession(CONFIGURATION, null);
    this.newLimits = limits;
    this.limits = limits.get();
    session.addEventListener(
        new DefaultRuleRuntimeEventListener() {
          @Override
          public void objectInserted(ObjectInsertedEvent event) {
            if (event.getRule() != null) {
              conclusions.add(event.getObject(), derivations.apply(event.getRule()), matched);
            }
          }

          @Override
          public void objectDeleted(ObjectDeletedEvent event) {
            conclusions.remove(event.getOldObject());
          }
        });
    if (keepMatches) {
      session.addEventListener(
          new DefaultAgendaEventListener() {
            @Override
            public void beforeMatchFired(BeforeMatchFiredEvent event) {
              matched =
                  event.getMatch().getObjects().stream().filter(Record.class::isInstance).toList();
            }
          });
    }
  }

  private static KieSessionConfiguration configuration() {
    KieSessionConfiguration configuration = KieServices.get().newKieSessionConfiguration();
    configuration.setOption(KeepReferenceOption.NO);
    return configuration;
  }

  /** Starts a new decision with a fresh evaluation budget. */
  void begin() {
    limits = newLimits.get();
  }

  /**
   * Updates the facts and runs the rules.
   *
   * @param removed previously inserted facts to remove, compared by identity
   * @param added the facts to insert, in any order
   * @throws PolicyFailure if a user rule fails or exceeds its limits
   */
  public void change(Collection<?> removed, Collection<?> added) {
    limits.accept(
        () -> {
          removed.forEach(fact -> session.delete(handles.remove(fact)));
          added.forEach(fact -> handles.put(fact, session.insert(fact)));
          session.fireAllRules();
        });
  }

  /** Returns a live view of the conclusions drawn from the current facts. */
  public Conclusions conclusions() {
    return conclusions;
  }

  @Override
  public void close() {
    session.dispose();
  }
}
