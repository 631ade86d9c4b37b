package io.rulemaker.admin.common;

import io.rulemaker.analysis.simulate.AttributeAgent;
import io.rulemaker.analysis.simulate.ConnectivityAgent;
import io.rulemaker.analysis.verify.KnownSettings;
import io.rulemaker.cib.Element;
import io.rulemaker.rules.PolicySource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Determines which values in a CIB can affect a decision, given its rules and policies. */
final class SchedulingInputs {
  private static final String NODE_ATTRIBUTE = "NodeAttribute";
  private static final String PARAMETER = "ResourceParameter";
  private static final String META = "ResourceMeta";
  private static final String PROPERTY = "ClusterOption";

  private static final Pattern BUILT_IN_NODE_ATTRIBUTE =
      Pattern.compile(
          "standby|maintenance|terminate|shutdown|site-name|resource-discovery-enabled|watchdog-ms"
              + "|pingd|#node-unfenced|(#health|master-|fail-count-|last-failure-|ethmonitor-).*");

  /** Known settings that only describe something, or that only a real agent uses. */
  private static final Pattern DESCRIPTIVE =
      Pattern.compile(
          "description|dc-version|cluster-infrastructure|notification-.*|remote-addr|isolation-.*"
              + "|image|network|options|run-command|host-interface|(source|target)-dir.*");

  /** Matches the start of a policy's pattern for a named value. */
  private static final Pattern FACT =
      Pattern.compile(
          "\\b(" + String.join("|", NODE_ATTRIBUTE, PARAMETER, META, PROPERTY) + ")\\s*+\\(");

  /** Matches a constraint that lists the possible names (group 1). */
  private static final Pattern NAMES =
      Pattern.compile(
          "[(,]\\s*+(?:\\$?\\w++\\s*+:\\s*+)?name\\s*+(==\\s*+\"[^\"\\\\]*+\"|in\\s*+\\((?:[\\s,]++|\"[^\"\\\\]*+\")++\\))\\s*+[,)]");

  private static final Pattern STRING = Pattern.compile("\"([^\"]*+)\"");

  /** The names that rules and policies read, by the type of their fact. */
  private final Set<Name> read = new HashSet<>();

  private boolean readsExitReasons;

  /** A name in which {@code %} and a digit stand for any text, as in a location rule. */
  private record Name(String fact, String text) {
    static final String ANY = "%0";

    boolean matches(String otherFact, String name) {
      return fact.equals(otherFact)
          && (text.contains("%")
              ? name.matches(Pattern.quote(text).replaceAll("%\\d", "\\\\E.*\\\\Q"))
              : text.equals(name));
    }
  }

  /** Adds the names that the rules, constraints and fencing levels of a CIB refer to. */
  void add(Element cib) {
    cib.walk(
        element -> {
          for (String attribute :
              List.of("attribute", "score-attribute", "node-attribute", "target-attribute")) {
            if (element.has(attribute)) {
              read.add(new Name(NODE_ATTRIBUTE, element.get(attribute)));
            }
          }
          String source = element.get("value-source", "literal");
          if (!source.equalsIgnoreCase("literal")) {
            read.add(
                new Name(
                    source.equalsIgnoreCase("meta") ? META : PARAMETER, element.get("value", "")));
          }
          if (element.is("nvpair")
              && "name".equals(element.get("name"))
              && (isOfConnectivityAgent(element) || isOfAttributeAgent(element))) {
            read.add(new Name(NODE_ATTRIBUTE, element.get("value", "")));
          }
        });
  }

  /** Adds the names that a policy reads. A pattern that lists no names can read all of its type. */
  void add(PolicySource policy) {
    String text = policy.withoutComments().text();
    readsExitReasons |= text.matches("(?s).*[eE]xitReason.*");
    for (Matcher fact = FACT.matcher(text); fact.find(); ) {
      Matcher names = NAMES.matcher(ownConstraints(text, fact.end() - 1));
      List<String> listed =
          names.find()
              ? STRING.matcher(names.group(1)).results().map(each -> each.group(1)).toList()
              : List.of(Name.ANY);
      listed.forEach(name -> read.add(new Name(fact.group(1), name)));
    }
  }

  /** Returns the text from an opening parenthesis to the matching one. */
  private static String ownConstraints(String text, int start) {
    int depth = 0;
    boolean quoted = false;
    int end = start;
    do {
      char c = text.charAt(end++);
      if (c == '\\') {
        end++;
      } else if (c == '"') {
        quoted = !quoted;
      } else if (!quoted) {
        depth += c == '(' ? 1 : c == ')' ? -1 : 0;
      }
    } while (depth > 0 && end < text.length());
    return text.substring(start, Math.min(end, text.length()));
  }

  boolean includeExitReasons() {
    return readsExitReasons;
  }

  boolean includeNodeAttribute(String name) {
    return BUILT_IN_NODE_ATTRIBUTE.matcher(name).matches() || isRead(NODE_ATTRIBUTE, name);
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
      return isRead(PROPERTY, name)
          || (name.equals("cluster-name")
              ? isRead(NODE_ATTRIBUTE, "#cluster-name") || isRead(NODE_ATTRIBUTE, "#site-name")
              : isOption("property", name));
    } else if (pair.parent().is("meta_attributes")) {
      boolean ofOperation = owner.is("op") || owner.is("op_defaults");
      return ofOperation
          ? isOption("operation", name)
          : isOption("meta", name) || isRead(META, name);
    }
    return isRead(PARAMETER, name)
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

  private boolean isRead(String fact, String name) {
    return read.stream().anyMatch(each -> each.matches(fact, name));
  }
}
