package io.rulemaker.rules.check;

import io.rulemaker.rules.demand.CapacityDemand;
import io.rulemaker.rules.fact.AttributeAge;
import io.rulemaker.rules.fact.ClusterOption;
import io.rulemaker.rules.fact.NodeAttribute;
import io.rulemaker.rules.fact.NodeCapacity;
import io.rulemaker.rules.fact.ResourceMeta;
import io.rulemaker.rules.fact.ResourceParameter;
import io.rulemaker.rules.fact.ResourceUtilization;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** What a string in a policy names. */
@NullMarked
public enum NameKind {
  NODE,
  RESOURCE,
  NODE_ATTRIBUTE,
  META_ATTRIBUTE,
  PARAMETER,
  UTILIZATION_ATTRIBUTE,
  AGENT,
  OPERATION,
  CLUSTER_OPTION,
  TICKET,
  PROMOTABLE_RESOURCE;

  private static final Map<Class<?>, NameKind> NAMED_BY_FACT =
      Map.of(
          NodeAttribute.class, NODE_ATTRIBUTE,
          AttributeAge.class, NODE_ATTRIBUTE,
          ResourceMeta.class, META_ATTRIBUTE,
          ResourceParameter.class, PARAMETER,
          ClusterOption.class, CLUSTER_OPTION);

  /** Returns what a field of a fact, or a parameter of a conclusion, names. */
  static Optional<NameKind> of(Class<?> record, String field) {
    String meaning = Vocabulary.meaning(record, field);
    if (meaning != null) {
      return Optional.of(ofMeaning(meaning));
    }
    boolean capacity =
        record == NodeCapacity.class
            || record == ResourceUtilization.class
            || record == CapacityDemand.class;
    return Optional.ofNullable(
        switch (record.isRecord() ? field : "") {
          case "name" -> NAMED_BY_FACT.get(record);
          case "attribute" -> capacity ? UTILIZATION_ATTRIBUTE : NODE_ATTRIBUTE;
          case "agent" -> AGENT;
          case "operation" -> OPERATION;
          case "ticket" -> TICKET;
          default -> null;
        });
  }

  /** Converts a result of {@link Vocabulary#meaning}. */
  static NameKind ofMeaning(String meaning) {
    return meaning.equals("node") ? NODE : RESOURCE;
  }

  /** Returns the term for messages, such as "node attribute". */
  public String term() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
