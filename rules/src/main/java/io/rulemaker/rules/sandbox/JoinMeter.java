package io.rulemaker.rules.sandbox;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.drools.base.common.NetworkNode;
import org.drools.core.common.BaseNode;
import org.drools.core.common.BetaConstraints;
import org.drools.core.impl.InternalRuleBase;
import org.drools.core.reteoo.AccumulateNode;
import org.drools.core.reteoo.BetaNode;
import org.drools.core.reteoo.FromNode;
import org.drools.core.reteoo.JoinNode;
import org.kie.api.KieBase;
import org.kie.api.definition.rule.Rule;

/**
 * Charges the combinations of facts that the engine tries and keeps to the {@link
 * EvaluationBudget}. A join without constraints runs no code of the policy, so instrumentation
 * cannot see it, and Drools has no listener for it. This class therefore wraps the constraints of
 * the nodes in the Rete network.
 */
public final class JoinMeter implements InvocationHandler {
  private final Object constraints;
  private final RuleSite site;
  private final boolean keepsMatches;

  private JoinMeter(Object constraints, RuleSite site, boolean keepsMatches) {
    this.constraints = constraints;
    this.site = site;
    this.keepsMatches = keepsMatches;
  }

  /**
   * Meters the joins of the custom rules in a knowledge base that has no sessions yet.
   *
   * @param sites returns the site of a custom rule, or null for a built-in rule
   */
  public static void install(KieBase base, Function<Rule, RuleSite> sites) {
    Set<NetworkNode> nodes = Collections.newSetFromMap(new IdentityHashMap<>());
    ((InternalRuleBase) base).getRete().getObjectTypeNodes().forEach(node -> collect(node, nodes));
    for (NetworkNode node : nodes) {
      if (node instanceof BetaNode beta) {
        boolean keepsMatches = node instanceof JoinNode || node instanceof AccumulateNode;
        wrap(beta, field(BetaNode.class, "constraints"), keepsMatches, sites);
      } else if (node instanceof FromNode<?> from) {
        wrap(from, field(FromNode.class, "betaConstraints"), true, sites);
      }
    }
  }

  private static void collect(NetworkNode node, Set<NetworkNode> nodes) {
    if (nodes.add(node) && node.getSinks() != null) {
      Stream.of(node.getSinks()).forEach(sink -> collect(sink, nodes));
    }
  }

  private static void wrap(
      BaseNode node, Field field, boolean keepsMatches, Function<Rule, RuleSite> sites) {
    RuleSite site =
        Stream.of(node.getAssociatedRules())
            .map(sites)
            .filter(Objects::nonNull)
            .min(Comparator.comparing(RuleSite::file).thenComparing(RuleSite::line))
            .orElse(null);
    if (site == null) {
      return;
    }
    try {
      JoinMeter meter = new JoinMeter(field.get(node), site, keepsMatches);
      Class<?>[] type = {BetaConstraints.class};
      field.set(node, Proxy.newProxyInstance(type[0].getClassLoader(), type, meter));
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Field field(Class<?> node, String name) {
    try {
      Field field = node.getDeclaredField(name);
      field.setAccessible(true);
      return field;
    } catch (NoSuchFieldException e) {
      throw new IllegalStateException("This version of Drools has no " + name + " in " + node, e);
    }
  }

  @Override
  public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    Object result;
    try {
      result = method.invoke(constraints, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
    EvaluationBudget budget = method.getName().startsWith("isAllowed") ? Meter.budget() : null;
    if (budget != null) {
      budget.switchTo(site);
      budget.countSteps(1);
      if (keepsMatches && (Boolean) result) {
        budget.countMatch();
      }
    }
    return result;
  }
}
