package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.admin.EditException;
import io.rulemaker.engine.cib.CibException;
import io.rulemaker.engine.cib.CibReader;
import io.rulemaker.engine.cib.CibWriter;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.crmsh.CrmshLoader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Configuration text supplied by a user: XML or crmsh statements. */
record ConfigurationSource(String name, String text) {
  private static final Pattern XML =
      Pattern.compile("(?s)\\s*(?:<\\?.*?\\?>|<!--.*?-->|\\s)*<([\\w-]+).*");

  private static final Set<String> SECTIONS =
      Set.of(
          "crm_config",
          "nodes",
          "resources",
          "constraints",
          "rsc_defaults",
          "op_defaults",
          "fencing-topology",
          "tags",
          "alerts",
          "acls");

  static ConfigurationSource of(String name, String text) {
    return new ConfigurationSource(name, text);
  }

  /**
   * Reads a file, or standard input if the name is {@code -}. An argument that is itself XML is
   * used as the text.
   */
  static ConfigurationSource read(String file) throws CommandFailure {
    if (file.stripLeading().startsWith("<")) {
      return new ConfigurationSource("the text", file);
    }
    try {
      byte[] bytes =
          file.equals("-") ? System.in.readAllBytes() : Files.readAllBytes(Path.of(file));
      return new ConfigurationSource(file, new String(bytes, StandardCharsets.UTF_8));
    } catch (NoSuchFileException e) {
      throw new CommandFailure(
          ExitCodes.BAD_INPUT, "cannot read [" + file + "]: no such file: check the name", e);
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCodes.BAD_INPUT, "cannot read [" + file + "]: " + e.getMessage(), e);
    }
  }

  /** Returns the XML root element, or null if the text is not XML. */
  Element xml() throws CommandFailure {
    Matcher root = XML.matcher(text);
    if (!root.matches()) {
      return null;
    }
    try {
      return CibReader.parse(text.strip(), name, root.group(1));
    } catch (CibException e) {
      throw new CommandFailure(ExitCodes.BAD_INPUT, e.getMessage(), e);
    }
  }

  /**
   * Returns the XML root element, and fails if the text is not XML as the given option or command
   * requires.
   */
  Element requireXml(String wanting, int exitCode) throws CommandFailure {
    Element root = xml();
    if (root == null) {
      throw new CommandFailure(exitCode, "[" + name + "] is no XML, which " + wanting + " needs");
    }
    return root;
  }

  /**
   * Returns the configuration in the XML, upgraded to the latest schema.
   *
   * @return a new {@code <configuration>} element; null if the text is not XML
   */
  Element configuration() throws CommandFailure {
    Element root = xml();
    if (root == null) {
      return null;
    }
    if (root.is("configuration")) {
      return root;
    }
    if (root.is("cib")) {
      Element configuration = LiveSession.upgraded(root).child("configuration");
      configuration.detach();
      return configuration;
    }
    Element configuration = new Element("configuration");
    String section = CrmshLoader.sectionOf(root.name());
    if (section != null) {
      configuration.add(new Element(section)).add(root);
    } else if (SECTIONS.contains(root.name())) {
      configuration.add(root);
    } else {
      throw new CommandFailure(
          ExitCodes.BAD_INPUT,
          "[%s] holds <%s>: give it <cib>, <configuration>, a section, or what belongs in one"
              .formatted(name, root.name()));
    }
    return configuration;
  }

  /**
   * Restricts the XML to one section.
   *
   * @param scope the name of a section, or {@code configuration} for all sections
   * @return a source that contains only that section, or an element of it
   */
  ConfigurationSource within(String scope) throws CommandFailure {
    Element configuration = configuration();
    if (configuration != null && scope.equals("configuration")) {
      return this;
    }
    Element section = configuration == null ? null : configuration.child(scope);
    if (section == null) {
      throw new CommandFailure(
          ExitCodes.USAGE,
          "[%s] holds nothing of the section [%s]: name the section that it is of"
              .formatted(name, scope));
    }
    return isPart() ? this : new ConfigurationSource(name, CibWriter.write(section));
  }

  /**
   * Describes what the XML covers: the whole configuration, one section or one element. Returns an
   * empty string for crmsh statements.
   */
  String describeScope() throws CommandFailure {
    Element root = xml();
    if (root == null) {
      return "";
    }
    return isPart() ? "<" + root.name() + (isSection() ? ">" : " id=" + root.id() + ">") : "all";
  }

  /** Returns whether the XML is one section of a configuration. */
  boolean isSection() {
    return SECTIONS.contains(root());
  }

  /** Returns whether the XML is a section or an element that belongs in one. */
  boolean isPart() {
    return isSection() || CrmshLoader.sectionOf(root()) != null;
  }

  private String root() {
    Matcher root = XML.matcher(text);
    return root.matches() ? root.group(1) : "";
  }

  /** Applies the crmsh statements to a configuration. */
  void applyTo(Element configuration) throws EditException {
    new CrmshLoader(configuration, true).load(text);
  }
}
