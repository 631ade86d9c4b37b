package io.rulemaker.admin.common;

import com.thaiopensource.util.PropertyMap;
import com.thaiopensource.util.PropertyMapBuilder;
import com.thaiopensource.validate.IncorrectSchemaException;
import com.thaiopensource.validate.Schema;
import com.thaiopensource.validate.ValidateProperty;
import com.thaiopensource.validate.ValidationDriver;
import com.thaiopensource.validate.rng.SAXSchemaReader;
import com.thaiopensource.xml.sax.DraconianErrorHandler;
import io.rulemaker.analysis.verify.KnownSettings;
import io.rulemaker.cib.CibDocument;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.scheduler.model.Problem;
import io.rulemaker.scheduler.model.Problem.Code;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.xml.sax.ContentHandler;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.AttributesImpl;

/**
 * Validates a CIB against the RELAX NG schema that it names. The schemas belong to the
 * distribution. If the schema is not installed, only the IDs and references are checked.
 */
public final class CibSchema {
  /** The newest schema of the Pacemaker release that the low-level tools emulate. */
  public static final String LATEST = PacemakerRelease.EMULATED.schema();

  /** The feature set of the Pacemaker release that the low-level tools emulate. */
  public static final String FEATURE_SET = PacemakerRelease.EMULATED.featureSet();

  /** The error message for a CIB that is not valid. */
  public static final String VIOLATION = "Update does not conform to the configured schema";

  /** The warning for a CIB that names no schema. */
  public static final String DISABLED =
      "Schema validation of configuration is disabled (enabling is encouraged and prevents common misconfigurations)";

  /**
   * The attribute of {@code <configuration>} that names the older schema of an adopted CIB. The
   * cluster itself always uses the newest schema.
   */
  public static final String ADOPTED = "adopted-schema";

  /** The sections that only Rulemaker has. */
  private static final Set<String> EXTENSIONS = Set.of("policies", "integrations", "console");

  /** The sections of a configuration in Pacemaker's schema. */
  public static final Set<String> SECTIONS =
      KnownSettings.children("configuration").stream()
          .filter(section -> !EXTENSIONS.contains(section))
          .collect(Collectors.toUnmodifiableSet());

  /** The attributes of the root element in Pacemaker's schema. */
  private static final Set<String> ROOT_ATTRIBUTES =
      Set.of(
          "validate-with",
          "crm_feature_set",
          "admin_epoch",
          "epoch",
          "num_updates",
          "have-quorum",
          "dc-uuid",
          "no-quorum-panic",
          "execution-date",
          "cib-last-written",
          "update-origin",
          "update-client",
          "update-user",
          "remote-tls-port",
          "remote-clear-port");

  private static final String NAMES = "pacemaker-(1\\.[023]|[23]\\.(\\d|10)|4\\.0|next)";
  private static final Set<String> REFERRING_TAGS = Set.of("resource_ref", "obj_ref", "role");
  private static final Set<String> FREE_ID_TAGS = Set.of("node", "acl_target", "acl_group");
  private static final List<String> REFERRING_ATTRIBUTES =
      List.of("id-ref", "rsc", "with-rsc", "first", "then", "template", "reference");

  /** Compiled schemas are immutable, and compiling one takes much longer than using it. */
  private static final Map<String, Optional<Schema>> COMPILED = new ConcurrentHashMap<>();

  private CibSchema() {}

  /**
   * Returns a copy of a live CIB without the sections and root attributes that only Rulemaker has.
   * Clients save the CIB and pass it to other tools, which would reject it otherwise.
   */
  public static Element withoutExtensions(Element cib) {
    Element copy = cib.copy();
    cib.forEachAttribute(
        (name, value) -> copy.set(name, ROOT_ATTRIBUTES.contains(name) ? value : null));
    copy.getOrCreateChild("configuration")
        .set(ADOPTED, null)
        .removeChildren(section -> EXTENSIONS.contains(section.name()));
    return copy;
  }

  /**
   * Returns a copy of a CIB as the emulated Pacemaker release would present it. crmsh needs an
   * installed schema, and DRBD's fence handlers do not understand membership timestamps.
   */
  public static Element presented(Element original) {
    Element cib = withoutExtensions(original);
    cib.set("validate-with", LATEST).set("crm_feature_set", FEATURE_SET);
    if (PacemakerRelease.isVersion3()) {
      // The cluster stores the 3.x syntax that clients have written, which the schema forbids.
      SchemaUpgrade.conformToSeries4(cib.child("configuration"));
    }
    CibVersion.of(cib).writeTo(cib);
    CibDocument.REQUIRED_SECTIONS.forEach(cib.getOrCreateChild("configuration")::getOrCreateChild);
    for (Element set : cib.child("configuration").childrenOf("crm_config")) {
      set.removeChildren(CibSchema::namesFormerClusterStack);
    }
    for (Element state : cib.getOrCreateChild("status").children("node_state")) {
      replaceTimestamp(state, "in_ccm", "true", "false");
      replaceTimestamp(state, "crmd", "online", "offline");
    }
    original
        .children("configuration")
        .forEach(each -> nameSchemaIfValid(cib, each.get(ADOPTED, "")));
    return cib;
  }

  /** Returns whether a name is that of a schema before {@link #LATEST}. */
  public static boolean isOlder(String schema) {
    return schema.matches("pacemaker-[\\d.]+") && compare(schema, LATEST) < 0;
  }

  /** Native commands can write newer syntax, with which clients would reject the older schema. */
  private static void nameSchemaIfValid(Element cib, String schema) {
    if (isOlder(schema) && violation(cib.set("validate-with", schema)).isPresent()) {
      cib.set("validate-with", LATEST);
    }
  }

  /** The schema forbids these values. They have no effect, because the leader overwrites them. */
  private static boolean namesFormerClusterStack(Element pair) {
    return "cluster-infrastructure".equals(pair.get("name"))
        && pair.get("value", "").matches("heartbeat|cman|.*openais.*");
  }

  private static void replaceTimestamp(Element state, String attribute, String up, String down) {
    String since = state.get(attribute, "");
    if (since.matches("\\d+")) {
      state.set(attribute, since.equals("0") ? down : up);
    }
  }

  /** Like {@link #presented}, but keeps Rulemaker's sections, so that a file loses nothing. */
  public static Element exported(Element original) {
    Element cib = presented(original);
    original.childrenOf("configuration").stream()
        .filter(section -> EXTENSIONS.contains(section.name()) && !section.children().isEmpty())
        .forEach(section -> cib.child("configuration").add(section.copy()));
    // With an empty status, crm_verify would report every node as unclean.
    cib.removeChildren(child -> child.is("status") && child.children().isEmpty());
    return cib;
  }

  /** Returns whether an element belongs to a section that only Rulemaker has. */
  public static boolean isInExtension(Element element) {
    return element != null
        && (EXTENSIONS.contains(element.name()) || isInExtension(element.parent()));
  }

  /** Returns whether a CIB names a schema. */
  public static boolean isEnabled(Element cib) {
    return !cib.get("validate-with", "none").equals("none");
  }

  /**
   * Returns whether a CIB has a supported schema but was written by a newer Pacemaker release.
   * Pacemaker 3 does not check this.
   */
  public static boolean hasNewerFeatures(Element cib) {
    return !PacemakerRelease.isVersion3()
        && compare(cib.get("crm_feature_set", ""), FEATURE_SET) > 0
        && compare(cib.get("validate-with", ""), LATEST) <= 0;
  }

  /** Compares the numbers in two feature sets or schema names. */
  public static int compare(String one, String other) {
    return Arrays.compare(numbers(one), numbers(other));
  }

  private static int[] numbers(String version) {
    return Pattern.compile("\\d{1,9}")
        .matcher(version)
        .results()
        .mapToInt(part -> Integer.parseInt(part.group()))
        .toArray();
  }

  /** Returns the first reason why a CIB is not valid, or empty if it is valid. */
  public static Optional<String> violation(Element cib) {
    String name = cib.get("validate-with", LATEST);
    if (!cib.is("cib")) {
      return Optional.of("the root element is <" + cib.name() + ">; expected <cib>");
    }
    if (name.equals("none")) {
      return Optional.empty();
    }
    if (!name.matches(NAMES)) {
      return Optional.of("unknown schema '" + name + "'");
    }
    return COMPILED
        .computeIfAbsent(name, CibSchema::compile)
        .flatMap(schema -> violation(cib, schema))
        .or(() -> Optional.ofNullable(cib.child("configuration")).flatMap(CibSchema::invalidId));
  }

  /**
   * Returns the error for a {@code <configuration>} that the low-level tools would reject, or empty
   * if they accept it. The sections that only Rulemaker has are not checked.
   */
  public static Optional<Problem> problem(Element configuration) {
    Element cib = new Element("cib");
    cib.add(configuration.copy());
    return violation(presented(cib))
        .map(
            text ->
                new Problem(
                    Problem.Severity.ERROR,
                    Code.SCHEMA_VIOLATION,
                    null,
                    "the configuration violates the schema " + LATEST + ": " + text,
                    "correct it, because pcs and crmsh cannot change such a configuration"));
  }

  /** Like {@link #problem}, but empty if the former configuration already needed a repair. */
  public static Optional<Problem> newProblem(Element before, Element after) {
    return problem(after).filter(found -> before == null || problem(before).isEmpty());
  }

  /** Returns the IDs that more than one element of a {@code <configuration>} has, sorted. */
  public static Set<String> duplicateIds(Element configuration) {
    Set<String> seen = new HashSet<>();
    Set<String> duplicates = new TreeSet<>();
    for (Element element : standardElements(configuration)) {
      if (definesId(element) && !seen.add(element.id())) {
        duplicates.add(element.id());
      }
    }
    return duplicates;
  }

  private static boolean definesId(Element element) {
    return element.id() != null
        && !REFERRING_TAGS.contains(element.name())
        && !FREE_ID_TAGS.contains(element.name());
  }

  private static List<Element> standardElements(Element configuration) {
    return configuration.children().stream()
        .filter(section -> !EXTENSIONS.contains(section.name()))
        .flatMap(section -> section.findAll(any -> true).stream())
        .toList();
  }

  private static Optional<String> violation(Element cib, Schema schema) {
    ContentHandler validator = schema.createValidator(failOnError()).getContentHandler();
    try {
      validator.startDocument();
      send(cib, validator);
      validator.endDocument();
      return Optional.empty();
    } catch (SAXException e) {
      return Optional.of(e.getMessage());
    }
  }

  private static void send(Element element, ContentHandler validator) throws SAXException {
    AttributesImpl attributes = new AttributesImpl();
    element.forEachAttribute(
        (name, value) -> attributes.addAttribute("", name, name, "CDATA", value));
    try {
      validator.startElement("", element.name(), element.name(), attributes);
      for (Element child : element.children()) {
        if (!child.isComment()) {
          send(child, validator);
        }
      }
      validator.endElement("", element.name(), element.name());
    } catch (SAXParseException e) {
      // The wrapper is not a parse exception, so only the innermost element is named.
      throw new SAXException(element + ": " + e.getMessage(), e);
    }
  }

  /** Checks IDs directly, because the Jing validator can do so only for DTD-compatible schemas. */
  private static Optional<String> invalidId(Element configuration) {
    Set<String> ids = new HashSet<>();
    Set<String> references = new HashSet<>();
    for (Element element : standardElements(configuration)) {
      String id = element.id();
      if (id != null && REFERRING_TAGS.contains(element.name())) {
        // Pacemaker accepts an unknown ID in a tag, which crmsh leaves when it renames a resource.
        if (!element.is("obj_ref")) {
          references.add(id);
        }
      } else if (definesId(element) && !ids.add(id)) {
        return Optional.of("duplicate ID '" + id + "'");
      }
      REFERRING_ATTRIBUTES.stream().filter(element::has).map(element::get).forEach(references::add);
    }
    List<String> nodes = configuration.childrenOf("nodes").stream().map(Element::id).toList();
    return references.stream()
        .filter(id -> !ids.contains(id) && !nodes.contains(id))
        .findFirst()
        .map(id -> "reference to unknown ID '" + id + "'");
  }

  private static Optional<Schema> compile(String name) {
    Path file = PacemakerRelease.SCHEMA_DIRECTORY.resolve(name + ".rng");
    if (!Files.isReadable(file)) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          SAXSchemaReader.getInstance()
              .createSchema(ValidationDriver.fileInputSource(file.toFile()), failOnError()));
    } catch (IOException | SAXException | IncorrectSchemaException e) {
      throw AdminException.Kind.INVALID_INPUT.exception(
          e, "Cannot load the schema '%s': %s", file, e.getMessage());
    }
  }

  private static PropertyMap failOnError() {
    PropertyMapBuilder properties = new PropertyMapBuilder();
    properties.put(ValidateProperty.ERROR_HANDLER, new DraconianErrorHandler());
    return properties.toPropertyMap();
  }
}
