package io.rulemaker.admin.common;

import io.rulemaker.analysis.simulate.AttributeAgent;
import io.rulemaker.analysis.simulate.ConnectivityAgent;
import io.rulemaker.analysis.verify.KnownSettings;
import io.rulemaker.cib.Element;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.fact.ClusterOption;
import io.rulemaker.rules.fact.NodeAttribute;
import io.rulemaker.rules.fact.ResourceMeta;
import io.rulemaker.rules.fact.ResourceParameter;
import io.rulemaker.scheduler.policy.ReadAttributes;
import io.rulemaker.scheduler.policy.ReadNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Determines which values in a CIB can affect a decision, given its rules and policies. */
final class SchedulingInputs {
  private static final Pattern BUILT_IN_NODE_ATTRIBUTE =
      Pattern.compile(
          "standby|maintenance|terminate|shutdown|site-name|resource-discovery-enabled|watchdog-ms"
              + "|pingd|#node-unfenced|(#health|master-|fail-count-|last-failure-|ethmonitor-).*");

  /** Known settings that only describe something, or that only a real agent uses. */
  private static final Pattern DESCRIPTIVE =
      Pattern.compile(
          "description|dc-version|cluster-infrastructure|notification-.*|remote-addr|isolation-.*"
              + "|image|network|options|run-command|host-interface|(source|target)-dir.*");

  /** The names that rules and policies read, by the type of their fact. */
  private final Map<Class<? extends Record>, ReadNames> read = new HashMap<>();

  private boolean readsExitReasons;

  /** Adds the names that the rules, constraints and fencing levels of a CIB refer to. */
  void add(Element cib) {
    for (Element configuration : cib.descendants("configuration")) {
      read.merge(NodeAttribute.class, ReadAttributes.in(configuration), ReadNames::and);
    }
    cib.walk(
        element -> {
          String source = element.get("value-source", "literal");
          if (!source.equalsIgnoreCase("literal")) {
            addValue(
                source.equalsIgnoreCase("meta") ? ResourceMeta.class : ResourceParameter.class,
                element);
          }
          if (element.is("nvpair")
              && "name".equals(element.get("name"))
              && (isOfConnectivityAgent(element) || isOfAttributeAgent(element))) {
            addValue(NodeAttribute.class, element);
          }
        });
  }

  private void addValue(Class<? extends Record> fact, Element element) {
    read.merge(fact, new ReadNames(Set.of(element.get("value", ""))), ReadNames::and);
  }

  /** Adds the names that a policy reads. A pattern that lists no names can read all of its type. */
  void add(PolicySource policy) {
    readsExitReasons |= policy.withoutComments().text().matches("(?s).*[eE]xitReason.*");
    for (Class<? extends Record> fact :
        List.of(
            NodeAttribute.class,
            ResourceParameter.class,
            ResourceMeta.class,
            ClusterOption.class)) {
      read.merge(fact, ReadNames.of(policy, fact), ReadNames::and);
    }
  }

  boolean includeExitReasons() {
    return readsExitReasons;
  }

  boolean includeNodeAttribute(String name) {
    return BUILT_IN_NODE_ATTRIBUTE.matcher(name).matches() || isRead(NodeAttribute.class, name);
  }

  /** Returns whether an XML attribute of the configuration can affect a decision. */
  boolean includeAttribute(Element element, String name) {
    if (element.is("nvpair") && name.equals("value")) {
      return includeValue(element);
    }
    return name.matches("id|id-ref")
        || element.is("policy")
        || (KnownSettings.isAttribute(element.name(), name)
            && !DESCRIPTIVE.matcher(name).matches());
  }

  /** Returns whether the value of a name-value pair can affect a decision. */
  boolean includeValue(Element pair) {
    String name = pair.get("name", "");
    Element owner = pair.parent().parent();
    if (pair.get("value", "").matches("#default|#uname") || pair.parent().is("utilization")) {
      return true;
    } else if (owner.is("node") || owner.is("transient_attributes")) {
      return includeNodeAttribute(name);
    } else if (owner.is("crm_config")) {
      return isRead(ClusterOption.class, name)
          || (name.equals("cluster-name")
              ? isRead(NodeAttribute.class, "#cluster-name")
                  || isRead(NodeAttribute.class, "#site-name")
              : isOption("property", name));
    } else if (pair.parent().is("meta_attributes")) {
      boolean ofOperation = owner.is("op") || owner.is("op_defaults");
      return ofOperation
          ? isOption("operation", name)
          : isOption("meta", name) || isRead(ResourceMeta.class, name);
    }
    return isRead(ResourceParameter.class, name)
        || isOption("parameter", name)
        || name.equals("reconnect_interval")
        || (name.matches("provides|delay|action") && "stonith".equals(agentOf(pair, "class")))
        || (name.matches("name|multiplier|dampen|interface") && isOfConnectivityAgent(pair))
        || (name.matches("name|(in)?active_value") && isOfAttributeAgent(pair));
  }

  private static boolean isOfAttributeAgent(Element pair) {
    return AttributeAgent.isKnown(agentOf(pair, "type"));
  }

  static boolean isOfConnectivityAgent(Element pair) {
    return ConnectivityAgent.isKnown(agentOf(pair, "type"));
  }

  /**
   * Returns an attribute of the primitive that has a parameter, or of its template; may be null.
   */
  private static String agentOf(Element pair, String attribute) {
    Element owner = pair.parent().parent();
    String template = owner.get("template");
    for (Element above = owner; template != null && above != null; above = above.parent()) {
      Element definition = above.child("template", "id", template);
      if (definition != null) {
        return definition.get(attribute);
      }
    }
    return owner.get(attribute);
  }

  private static boolean isOption(String place, String name) {
    return KnownSettings.isOption(place, name) && !DESCRIPTIVE.matcher(name).matches();
  }

  private boolean isRead(Class<? extends Record> fact, String name) {
    return read.getOrDefault(fact, ReadNames.NONE).includes(name);
  }
}
