package io.rulemaker.rules.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.drools.drl.ast.descr.AbstractClassTypeDeclarationDescr;
import org.drools.drl.ast.descr.AttributeDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.GlobalDescr;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.drools.drl.ast.descr.TypeFieldDescr;

/** Checks declarations and rule headers. Rejects unsupported ones and suggests an alternative. */
record Declarations(PackageDescr file, Names names, Collection<Diagnostic> problems) {
  private static final String TIME_CONDITION =
      "express the time as a condition, such as DecisionTime( hour >= 22 ) or NodeLost() over"
          + " window:time( 5m )";

  /** The alternative to each unsupported rule attribute. */
  private static final Map<String, String> UNSUPPORTED_ATTRIBUTES =
      Map.of(
          "timer",
          TIME_CONDITION,
          "duration",
          TIME_CONDITION,
          "calendars",
          "express the calendar as a condition, such as DecisionTime( weekday <= 5 )",
          "ruleflow-group",
          "let the earlier rules insert a declared fact, and match it in the later ones");

  private static final List<String> ANNOTATIONS = List.of("EndangersData", "ProtectsData");

  void check() {
    for (GlobalDescr global : file.getGlobals()) {
      reject(
          global,
          "'global' is not supported; match a setting, such as ClusterOption( name == \"%s\","
              + " $value : value ), or define a function",
          global.getIdentifier());
    }
    for (BaseDescr each : file.getAccumulateImports()) {
      reject(
          each,
          "'import accumulate' is not supported; use collectList and a 'function' that"
              + " reduces the list");
    }
    for (BaseDescr each : file.getEntryPointDeclarations()) {
      reject(
          each,
          "entry points are not supported, because all facts and events arrive in the"
              + " default one; remove the declaration");
    }
    if (file.getUnit() != null) {
      reject(
          file.getUnit(),
          "rule units are not supported; remove 'unit' and match facts with patterns, such as"
              + " ClusterNode( online )");
    }
    file.getClassAndEnumDeclarationDescrs().forEach(this::checkType);
    file.getRules().forEach(this::checkHeader);
  }

  private void reject(BaseDescr place, String format, Object... arguments) {
    problems.add(new Mistake(Math.max(1, place.getLine()), format, arguments).diagnostic());
  }

  private void checkType(AbstractClassTypeDeclarationDescr declaration) {
    String name = declaration.getTypeName();
    DeclaredType type = names.declared().get(name);
    if (Vocabulary.find(name) != null) {
      String remedy =
          type.isEvent()
              ? "for windows and temporal operators, match an event such as OperationFailed"
              : "choose another name for your own type";
      reject(declaration, "'%s' is a built-in type and cannot be declared; %s", name, remedy);
      return;
    }
    for (TypeFieldDescr field : declaration.getFields().values()) {
      String fieldType = field.getPattern().getObjectType();
      if (fieldType.matches("\\w+")
          && !fieldType.matches("float|short|byte|char")
          && names.find(fieldType) == null) {
        List<String> known = new ArrayList<>(List.of("String", "int", "long", "double", "boolean"));
        known.addAll(names.declared().keySet());
        String fallback =
            WordSuggester.proposal(
                fieldType, known, "use String, int, long, double, boolean or a declared type");
        reject(
            field,
            "unknown type '%s' of field '%s'; %s",
            fieldType,
            field.getFieldName(),
            Objects.requireNonNullElse(names.missingImport(fieldType), fallback));
      }
    }
    if (type.annotation("role") != null && type.isEvent() && type.annotation("timestamp") == null) {
      reject(
          declaration,
          "the event '%s' has no @timestamp, so its time would not be reproducible; add a field"
              + " for the time and @timestamp( field )",
          name);
    }
  }

  private void checkHeader(RuleDescr rule) {
    String name = rule.getName();
    if (name.isBlank() || !Messages.printable(name).equals(name)) {
      reject(rule, "invalid rule name '%s'; use a single line of printable text", name);
    }
    for (AttributeDescr attribute : rule.getAttributes().values()) {
      String alternative = UNSUPPORTED_ATTRIBUTES.get(attribute.getName());
      if (alternative != null) {
        reject(attribute, "'%s' is not supported; %s", attribute.getName(), alternative);
      } else if (attribute.getName().equals("enabled")
          && !attribute.getValue().matches("[(\\s]*(true|false)[)\\s]*")) {
        reject(
            attribute,
            "'enabled' must be true or false; move the expression into the conditions, as eval( …"
                + " )");
      } else if (attribute.getName().equals("agenda-group") && !getsFocus(attribute.getValue())) {
        reject(
            attribute,
            "rule '%s' can never fire: the agenda-group '%s' never gets the focus; add auto-focus"
                + " true",
            name,
            attribute.getValue());
      }
    }
    for (String annotation : rule.getAnnotationNames()) {
      WordSuggester.of(annotation, ANNOTATIONS)
          .filter(known -> !known.equals(annotation))
          .ifPresent(
              known ->
                  reject(
                      rule,
                      "unknown annotation '@%s' on rule '%s'; did you mean '@%s'",
                      annotation,
                      name,
                      known));
    }
  }

  private boolean getsFocus(String group) {
    return group.equals("MAIN")
        || file.getRules().stream()
            .anyMatch(
                rule ->
                    attribute(rule, "agenda-group").equals(group)
                        && attribute(rule, "auto-focus").equals("true"));
  }

  /** Returns whether a rule lacks {@code enabled false}. */
  static boolean isEnabled(RuleDescr rule) {
    return !attribute(rule, "enabled").contains("false");
  }

  private static String attribute(RuleDescr rule, String name) {
    AttributeDescr attribute = rule.getAttributes().get(name);
    return attribute == null ? "" : attribute.getValue();
  }
}
