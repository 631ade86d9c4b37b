package io.rulemaker.tools.common;

import com.thaiopensource.util.PropertyMap;
import com.thaiopensource.util.PropertyMapBuilder;
import com.thaiopensource.validate.IncorrectSchemaException;
import com.thaiopensource.validate.Schema;
import com.thaiopensource.validate.ValidateProperty;
import com.thaiopensource.validate.ValidationDriver;
import com.thaiopensource.validate.rng.SAXSchemaReader;
import com.thaiopensource.xml.sax.DraconianErrorHandler;
import io.rulemaker.cib.Element;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.xml.sax.ContentHandler;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.AttributesImpl;

/**
 * Validates a CIB against the RELAX NG schema that it names. The schemas belong to the
 * distribution. If the schema is not installed, only the IDs and references are checked.
 */
public final class CibSchema {
  /** The newest schema of {@link Tool#PACEMAKER_VERSION}. */
  public static final String LATEST = "pacemaker-3.9";

  /** The feature set of {@link Tool#PACEMAKER_VERSION}. */
  public static final String FEATURE_SET = "3.16.1";

  /** The error message for a CIB that is not valid. */
  public static final String VIOLATION = "Update does not conform to the configured schema";

  /** The warning for a CIB that names no schema. */
  public static final String DISABLED =
      "Schema validation of configuration is disabled (enabling is encouraged and prevents common misconfigurations)";

  /** The sections of a configuration in Pacemaker's schema. */
  public static final Set<String> SECTIONS =
      Set.of(
          "crm_config",
          "nodes",
          "resources",
          "constraints",
          "rsc_defaults",
          "op_defaults",
          "acls",
          "fencing-topology",
          "tags",
          "alerts");

  /** The sections that only Rulemaker has. */
  private static final Set<String> EXTENSIONS = Set.of("policies", "integrations", "console");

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

  private static final Path DIRECTORY = Path.of("/usr/share/pacemaker");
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
        .removeChildren(section -> EXTENSIONS.contains(section.name()));
    return copy;
  }

  /** Returns whether an element belongs to a section that only Rulemaker has. */
  static boolean isInExtension(Element element) {
    return element != null
        && (EXTENSIONS.contains(element.name()) || isInExtension(element.parent()));
  }

  /** Returns whether a CIB names a schema. */
  public static boolean isEnabled(Element cib) {
    return !cib.get("validate-with", "none").equals("none");
  }

  /** Returns whether a CIB has a supported schema but was written by a newer Pacemaker release. */
  static boolean hasNewerFeatures(Element cib) {
    return compare(cib.get("crm_feature_set", ""), FEATURE_SET) > 0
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
    validator.startElement("", element.name(), element.name(), attributes);
    for (Element child : element.children()) {
      if (!child.isComment()) {
        send(child, validator);
      }
    }
    validator.endElement("", element.name(), element.name());
  }

  /** Checks IDs directly, because the Jing validator can do so only for DTD-compatible schemas. */
  private static Optional<String> invalidId(Element configuration) {
    Set<String> ids = new HashSet<>();
    Set<String> references = new HashSet<>();
    for (Element element :
        configuration.children().stream()
            .filter(section -> !EXTENSIONS.contains(section.name()))
            .flatMap(section -> section.findAll(any -> true).stream())
            .toList()) {
      String id = element.id();
      if (id != null && REFERRING_TAGS.contains(element.name())) {
        references.add(id);
      } else if (id != null && !FREE_ID_TAGS.contains(element.name()) && !ids.add(id)) {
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
    Path file = DIRECTORY.resolve(name + ".rng");
    if (!Files.isReadable(file)) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          SAXSchemaReader.getInstance()
              .createSchema(ValidationDriver.fileInputSource(file.toFile()), failOnError()));
    } catch (IOException | SAXException | IncorrectSchemaException e) {
      throw ExitStatus.OSFILE.exception("Cannot load the schema '%s': %s", file, e.getMessage());
    }
  }

  private static PropertyMap failOnError() {
    PropertyMapBuilder properties = new PropertyMapBuilder();
    properties.put(ValidateProperty.ERROR_HANDLER, new DraconianErrorHandler());
    return properties.toPropertyMap();
  }
}
