package io.rulemaker.rules;

import io.rulemaker.rules.check.Vocabulary;
import io.rulemaker.rules.event.ClusterEvent;
import io.rulemaker.rules.fact.DecisionTime;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Describes how the passage of time alone can change the conclusions of custom policies. The
 * analysis searches the source text and is conservative: a word in a comment can cause unnecessary
 * checks, but never hides a dependence.
 *
 * @param eventTypes the event types that the policies match
 * @param resolutionSeconds the granularity of the conditions on the time, in seconds; 0 if there
 *     are no such conditions
 * @param inOverrides whether a rule in a built-in package may depend on time or events
 */
public record TimeDependence(
    List<Class<? extends Record>> eventTypes, int resolutionSeconds, boolean inOverrides) {
  /** The facts that change with the clock: the time itself, and every age in {@code seconds}. */
  static final List<Class<? extends Record>> CLOCK_FACTS =
      Vocabulary.FACTS.stream()
          .filter(type -> type == DecisionTime.class || Vocabulary.hasField(type, "seconds"))
          .toList();

  /** The offsets of all time zones are multiples of a quarter of an hour. */
  private static final int HOUR_BOUNDARY_SECONDS = 900;

  /** The rule attributes that are compiled to conditions on {@link DecisionTime}. */
  private static final String DATES = "date-(?:effective|expires)";

  private static final Pattern CLOCKS = Pattern.compile(names(CLOCK_FACTS) + "|" + DATES);
  private static final Pattern EVENTS =
      Pattern.compile(names(ClusterEvent.TYPES) + "|ClusterEvent");
  private static final TimeDependence NONE = new TimeDependence(List.of(), 0, false);
  private static final Pattern SECONDS = Pattern.compile("(?i)seconds|" + DATES);
  private static final Pattern MINUTE = Pattern.compile("(?i)minute\\b");

  /** Analyzes the custom policies of a policy set. */
  public static TimeDependence of(PolicySet policies) {
    return policies.user().map(TimeDependence::of).orElse(NONE);
  }

  private static TimeDependence of(UserPolicies user) {
    List<Class<? extends Record>> events = eventTypes(user);
    List<Class<? extends Record>> clocks = CLOCK_FACTS.stream().filter(user::match).toList();
    List<PolicySource> overrides =
        user.sources().stream()
            .filter(source -> user.changes().stream().anyMatch(c -> c.file().equals(source.file())))
            .toList();
    boolean eventsInOverrides = !events.isEmpty() && contain(overrides, EVENTS);
    List<PolicySource> timed =
        user.sources().stream()
            .filter(source -> !clocks.isEmpty() && CLOCKS.matcher(source.text()).find())
            .toList();
    int resolution = 0;
    if (eventsInOverrides || contain(timed, SECONDS)) {
      resolution = 1;
    } else if (clocks.contains(DecisionTime.class)) {
      resolution = contain(timed, MINUTE) ? 60 : HOUR_BOUNDARY_SECONDS;
    }
    return new TimeDependence(
        events, resolution, eventsInOverrides || timed.stream().anyMatch(overrides::contains));
  }

  /** Returns the event types that policies match. */
  public static List<Class<? extends Record>> eventTypes(UserPolicies user) {
    return ClusterEvent.TYPES.stream().filter(user::match).toList();
  }

  private static String names(List<Class<? extends Record>> types) {
    return types.stream().map(Class::getSimpleName).collect(Collectors.joining("|"));
  }

  private static boolean contain(List<PolicySource> sources, Pattern word) {
    return sources.stream().anyMatch(source -> word.matcher(source.text()).find());
  }

  /** Returns whether any conclusion can depend on time or events. */
  public boolean exists() {
    return resolutionSeconds > 0 || !eventTypes.isEmpty();
  }
}
