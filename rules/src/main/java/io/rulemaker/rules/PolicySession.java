package io.rulemaker.rules;

import io.rulemaker.rules.event.ClusterEvent;
import io.rulemaker.rules.fact.DecisionTime;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.drools.core.time.TimerService;
import org.kie.api.KieBase;
import org.kie.api.KieServices;
import org.kie.api.definition.rule.Rule;
import org.kie.api.event.rule.AgendaEventListener;
import org.kie.api.event.rule.RuleRuntimeEventListener;
import org.kie.api.runtime.KieSession;
import org.kie.api.runtime.KieSessionConfiguration;
import org.kie.api.runtime.conf.ClockTypeOption;
import org.kie.api.runtime.conf.KeepReferenceOption;
import org.kie.api.runtime.rule.FactHandle;
import org.kie.api.time.SessionPseudoClock;

/**
 * Evaluates rules incrementally, updating the conclusions as the facts change. Not thread-safe.
 *
 * <p>Drools keeps every session that has used {@code insertLogical} in a global map until it is
 * disposed of. That happens on {@link #close}, or after this object has become unreachable.
 *
 * <p>The session has a pseudo clock, which follows the {@code DecisionTime} and the events among
 * its facts.
 */
public final class PolicySession implements AutoCloseable {
  /** Session options that stop a knowledge base from retaining its sessions in memory. */
  private static final KieSessionConfiguration CONFIGURATION = configuration();

  private static final Cleaner CLEANER = Cleaner.create();

  private final KieSession session;
  private final Cleaner.Cleanable disposal;
  private final Supplier<Consumer<Runnable>> newLimits;
  private Consumer<Runnable> limits;
  private final ConclusionMirror mirror;
  private final Map<Object, FactHandle> handles = new IdentityHashMap<>();

  /** The time of the latest event in the session, in ms since 1970. */
  private long latestEventMs = Long.MIN_VALUE;

  /**
   * Creates a session with no facts.
   *
   * @param limits supplies, for each decision, a runner that executes the rules within an
   *     evaluation budget
   * @param keepMatches whether to keep all rules of each conclusion, and the facts that they
   *     matched
   */
  PolicySession(
      KieBase base,
      Function<Rule, Derivation> derivations,
      Supplier<Consumer<Runnable>> limits,
      boolean keepMatches) {
    this.session = base.newKieSession(CONFIGURATION, null);
    this.newLimits = limits;
    this.limits = limits.get();
    this.disposal = CLEANER.register(this, session::dispose);
    this.mirror = new ConclusionMirror(derivations);
    session.addEventListener((RuleRuntimeEventListener) mirror);
    if (keepMatches) {
      session.addEventListener((AgendaEventListener) mirror);
    }
  }

  private static KieSessionConfiguration configuration() {
    KieSessionConfiguration configuration = KieServices.get().newKieSessionConfiguration();
    configuration.setOption(KeepReferenceOption.NO);
    configuration.setOption(ClockTypeOption.PSEUDO);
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
   * @throws PolicyFailure if a custom rule fails or exceeds its limits
   */
  public void change(Collection<?> removed, Collection<?> added) {
    change(Math.max(timeMs(), timeOf(added)), removed, added);
  }

  /** Like {@link #change(Collection, Collection)}, but first advances the clock to {@code toMs}. */
  void change(long toMs, Collection<?> removed, Collection<?> added) {
    limits.accept(
        () -> {
          clock().advanceTime(toMs - timeMs(), TimeUnit.MILLISECONDS);
          removed.forEach(fact -> session.delete(handles.remove(fact)));
          added.stream().filter(fact -> !(fact instanceof ClusterEvent)).forEach(this::insert);
          for (ClusterEvent event : inOrder(added)) {
            insert(event);
            latestEventMs = event.timestamp();
          }
          session.fireAllRules();
          mirror.update();
        });
    Reference.reachabilityFence(this);
  }

  private void insert(Object fact) {
    handles.put(fact, session.insert(fact));
  }

  /** Returns the events among the facts, oldest first, which is the order that windows expect. */
  private static List<ClusterEvent> inOrder(Collection<?> facts) {
    return facts.stream()
        .filter(ClusterEvent.class::isInstance)
        .map(ClusterEvent.class::cast)
        .sorted(Comparator.comparingLong(ClusterEvent::timestamp).thenComparing(Object::toString))
        .toList();
  }

  /**
   * Returns whether applying a change to this session gives the same result as a new session would.
   * Drools expects that the clock never goes back, and that events arrive in order and are not
   * removed.
   */
  boolean canFollow(long toMs, Collection<?> removed, Collection<?> added) {
    return toMs >= timeMs()
        && removed.stream().noneMatch(ClusterEvent.class::isInstance)
        && inOrder(added).stream().allMatch(event -> event.timestamp() > latestEventMs);
  }

  /** Returns the time of the session's clock, in ms since 1970. */
  long timeMs() {
    return clock().getCurrentTime();
  }

  /** Returns when the next timer is due, in ms since 1970; {@link Long#MAX_VALUE} if never. */
  long nextTimerMs() {
    long delayMs = ((TimerService) clock()).getTimeToNextJob();
    return delayMs < 0 ? Long.MAX_VALUE : timeMs() + delayMs;
  }

  private SessionPseudoClock clock() {
    return session.getSessionClock();
  }

  /** Returns a live view of the conclusions drawn from the current facts. */
  public Conclusions conclusions() {
    return mirror.conclusions;
  }

  @Override
  public void close() {
    disposal.clean();
  }

  /**
   * Derives the time from the facts, so that they alone determine the result. Returns the later of
   * the decision time and the time of the latest event, in ms since 1970, or 0 if the facts contain
   * neither. An event can be later because the decision time is in whole seconds.
   */
  static long timeOf(Collection<?> facts) {
    long timeMs = 0;
    for (Object fact : facts) {
      if (fact instanceof DecisionTime time) {
        timeMs = Math.max(timeMs, time.epochSeconds() * 1000);
      } else if (fact instanceof ClusterEvent event) {
        timeMs = Math.max(timeMs, event.timestamp());
      }
    }
    return timeMs;
  }
}
