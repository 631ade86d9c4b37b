package io.rulemaker.admin.common;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.admin.agent.InstalledAgents;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.CrmshLoader;
import io.rulemaker.cib.crmsh.Script;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.edit.OperatingState;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.value.Utf8;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Configuration text supplied by a user: XML or crmsh statements. */
public record ConfigurationSource(String name, String text) {
  private static final Pattern XML =
      Pattern.compile("(?s)\\s*(?:<\\?.*?\\?>|<!--.*?-->|\\s)*<([\\w-]+).*");

  /**
   * Reads a file, or standard input if the name is {@code -}. If the argument itself is XML, it is
   * used directly.
   */
  public static ConfigurationSource read(String file) {
    if (file.stripLeading().startsWith("<")) {
      return new ConfigurationSource("the XML argument", file);
    }
    try {
      byte[] bytes =
          file.equals("-") ? System.in.readAllBytes() : Files.readAllBytes(Path.of(file));
      BufferedInputStream in = new BufferedInputStream(new ByteArrayInputStream(bytes));
      return new ConfigurationSource(
          file,
          ClusterReader.isXml(in)
              ? CibWriter.write(CibReader.read(in, file, null))
              : Utf8.decode(bytes));
    } catch (CibException e) {
      throw INVALID_INPUT.exception(e);
    } catch (IOException e) {
      throw AdminException.cannotRead(file, e);
    }
  }

  /** Returns the XML root element, or null if the text is not XML. */
  private Element xml() {
    String root = root();
    try {
      return root.isEmpty() ? null : CibReader.parse(text.strip(), name, root);
    } catch (CibException e) {
      throw INVALID_INPUT.exception(e);
    }
  }

  /**
   * Returns the XML as a configuration. A section or top-level object is wrapped in one, and a
   * complete CIB is first upgraded to the latest schema. The console section is omitted, because an
   * old copy of it would restore revoked tokens. So is the operating state that a saved CIB has
   * merely recorded.
   *
   * @return a new {@code <configuration>} element; null if the text is not XML
   */
  public Element configuration() {
    Element configuration = completeConfiguration();
    ConsoleSettings.removeFrom(configuration);
    return configuration;
  }

  /** Returns whether the XML has a console section, which {@link #configuration} omits. */
  public boolean hasConsoleSection() {
    Element root = xml();
    Element configuration = root != null && root.is("cib") ? root.child("configuration") : root;
    return configuration != null && configuration.child(ConsoleSettings.SECTION) != null;
  }

  /** Returns the operating state that was changed or deleted in a CIB after it was saved. */
  public List<String> editedOperatingState() {
    return root().equals("cib") ? OperatingState.removeSnapshot(xml()) : List.of();
  }

  /** Returns a warning for each comment in crmsh text that may be meant as a command. */
  public List<String> ignoredCommands() {
    try {
      return root().isEmpty()
          ? Script.parse(text).warnings().stream().map(each -> name + ": " + each).toList()
          : List.of();
    } catch (EditException e) {
      return List.of(); // Applying the text reports the error.
    }
  }

  /** Returns a warning for each obsolete setting that {@link #configuration} omits. */
  public List<String> upgradeWarnings() {
    List<String> warnings = new ArrayList<>();
    if (root().equals("cib")) {
      Cibs.upgrade(xml(), warnings::add);
    }
    return warnings;
  }

  private Element completeConfiguration() {
    Element root = xml();
    if (root == null) {
      return null;
    }
    if (root.is("configuration")) {
      return root;
    }
    if (root.is("cib")) {
      OperatingState.removeSnapshot(root);
      Element configuration = Cibs.upgraded(root).child("configuration");
      configuration.detach();
      return configuration;
    }
    Element configuration = new Element("configuration");
    String section = CrmshLoader.sectionOf(root.name());
    if (section != null) {
      configuration.add(new Element(section)).add(root);
    } else if (CibSchema.SECTIONS.contains(root.name())) {
      configuration.add(root);
    } else {
      throw INVALID_INPUT.exception(
          "Invalid root element <%s> in '%s': expected <cib>, <configuration>, a section or a"
              + " top-level object.",
          root.name(), name);
    }
    return configuration;
  }

  /** Returns whether the XML is a section or an element that belongs in one. */
  public boolean isPart() {
    return CibSchema.SECTIONS.contains(root()) || CrmshLoader.sectionOf(root()) != null;
  }

  private String root() {
    Matcher root = XML.matcher(text);
    return root.matches() ? root.group(1) : "";
  }

  /** Applies the crmsh statements to a configuration. */
  public void applyTo(Element configuration) throws EditException {
    new CrmshLoader(configuration, true, InstalledAgents::providersOf).load(text);
  }
}
