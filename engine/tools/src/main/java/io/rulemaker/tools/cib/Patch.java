package io.rulemaker.tools.cib;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.edit.XmlPatch;
import io.rulemaker.tools.common.CibXml;
import io.rulemaker.tools.common.ExitStatus;
import java.util.Comparator;
import java.util.stream.Collectors;

/** An {@link XmlPatch} with the version checks, digest and description of the tools. */
record Patch(Element diff) {

  Patch {
    if (!diff.is("diff") || !diff.get("format", "1").matches("[12]")) {
      throw ExitStatus.UNIMPLEMENT_FEATURE.exception("Expected a <diff> in format 1 or 2");
    }
  }

  /** Returns whether this is a {@link LegacyPatch}, which is unsafe without its digest. */
  boolean isLegacy() {
    return diff.get("format", "1").equals("1");
  }

  /**
   * Fails if the patch specifies versions but does not lead from the given version to a newer one.
   */
  void requireApplicableTo(CibVersion current, Comparator<CibVersion> order) {
    if (isLegacy()
        ? !new LegacyPatch(diff).part(false).has("epoch")
        : diff.child("version") == null) {
      return;
    }
    int age = order.compare(version("source"), current);
    if (age > 0) {
      throw Failure.PATCH_TOO_NEW.exception();
    }
    if (age < 0 || version("target").compareTo(version("source")) <= 0) {
      throw Failure.OUTDATED.exception();
    }
  }

  private CibVersion version(String end) {
    return CibVersion.of(
        isLegacy()
            ? new LegacyPatch(diff).part(end.equals("target"))
            : diff.child("version").getOrCreateChild(end));
  }

  /** Changes a document in place. */
  void applyTo(Element document) {
    if (isLegacy()) {
      new LegacyPatch(diff).applyTo(document);
      return;
    }
    try {
      new XmlPatch(diff).applyToDocument(document);
    } catch (EditException e) {
      throw Failure.PATCH_MISMATCH.exception();
    }
  }

  /** Fails if the patch has a digest that differs from that of the patched document. */
  void requireDigestOf(Element document) {
    if (diff.has("digest") && !diff.get("digest").equals(Digests.versioned(document))) {
      throw Failure.PATCH_MISMATCH.exception();
    }
  }

  /** Returns the changes in the form that {@code crm_shadow --diff} prints. */
  String describe() {
    StringBuilder text = new StringBuilder();
    if (version("source").equals(version("target"))) {
      text.append("  : Local-only Change: %s\n".formatted(version("source")));
    } else {
      text.append(
          "Diff: --- %s 2\nDiff: +++ %s (null)\n".formatted(version("source"), version("target")));
    }
    for (Element change : diff.children("change")) {
      String path = change.get("path");
      text.append(
          switch (change.get("operation")) {
            case "create" -> describeCreation(path, change.children().get(0));
            case "move" -> "+~ %s moved to offset %s\n".formatted(path, change.get("position"));
            case "modify" ->
                describeAttributes("+  " + path, change, "set")
                    + describeAttributes("-- " + path, change, "unset");
            default ->
                "-- "
                    + path
                    + (change.has("position") ? " (" + change.get("position") + ")" : "")
                    + "\n";
          });
    }
    return text.toString();
  }

  private static String describeCreation(String path, Element created) {
    String text = "++ " + path + ":  " + CibXml.text(created.copyWithoutChildren());
    String indent = "++" + " ".repeat(path.length() + 4);
    return text
        + CibXml.text(created)
            .lines()
            .skip(1)
            .map(line -> indent + line + "\n")
            .collect(Collectors.joining());
  }

  private static String describeAttributes(String prefix, Element change, String operation) {
    String list =
        change.childrenOf("change-list").stream()
            .filter(attribute -> operation.equals(attribute.get("operation")))
            .map(
                attribute ->
                    "@"
                        + attribute.get("name")
                        + (attribute.has("value") ? "=" + attribute.get("value") : ""))
            .collect(Collectors.joining(", "));
    return list.isEmpty() ? "" : prefix + ":  " + list + "\n";
  }
}
