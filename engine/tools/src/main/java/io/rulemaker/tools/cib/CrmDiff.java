package io.rulemaker.tools.cib;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.tools.common.CibXml;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.Tool;
import io.rulemaker.tools.common.ToolException;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** {@code crm_diff}: compares two XML documents, or applies a patch to one. */
public final class CrmDiff extends Tool {
  @Option(
      names = {"-o", "--original"},
      paramLabel = "FILE",
      description = "Read the original XML from this file.")
  private String originalFile;

  @Option(
      names = {"-O", "--original-string"},
      paramLabel = "XML",
      description = "Use this string as the original XML.")
  private String originalText;

  @Option(
      names = {"-n", "--new"},
      paramLabel = "FILE",
      description = "Compare the original XML with the XML in this file.")
  private String newFile;

  @Option(
      names = {"-N", "--new-string"},
      paramLabel = "XML",
      description = "Compare the original XML with this XML string.")
  private String newText;

  @Option(
      names = {"-p", "--patch"},
      paramLabel = "FILE",
      description = "Apply this patch file to the original XML and print the result.")
  private String patchFile;

  @Option(
      names = {"-c", "--cib"},
      description =
          "Treat the inputs as CIBs: add a digest when creating a patch, and check the"
              + " CIB version when applying one.")
  private boolean asCib;

  @Option(
      names = {"-u", "--no-version"},
      description = "Create a patch that applies to any version of the CIB.")
  private boolean unversioned;

  @Option(
      names = {"-s", "--stdin"},
      description =
          "Read from standard input any XML that is not given with --original-string or"
              + " --new-string.")
  private boolean standardInput;

  @Option(
      names = {"-V", "--verbose"},
      description = "Accepted for compatibility; there is no debug output.")
  private boolean[] verbose;

  @Override
  protected String errorText(ToolException failure) {
    return failure.getMessage();
  }

  @Override
  protected ExitStatus run() {
    // A patch repeats the path of each change, so its size can be quadratic in the input size.
    call.process().requireOwnProcessUnlessRoot();
    if (standardInput
        || Stream.of(originalFile, newFile, patchFile).anyMatch(CibXml::isCompressed)) {
      call.process().requireOwnProcess(); // This is impossible after reading the first file.
    }
    if (patchFile != null && unversioned) {
      output.error("warning: -u/--no-version ignored with -p/--patch");
    } else if (asCib && unversioned) {
      throw ExitStatus.USAGE.exception("error: -u/--no-version incompatible with -c/--cib");
    }
    Element original = read(originalText, originalFile, "first");
    Element other = read(newText, patchFile == null ? newFile : patchFile, "second");
    return patchFile == null ? compare(original, other) : apply(original, other);
  }

  private Element read(String text, String file, String ordinal) {
    if (standardInput && text == null) {
      call.process().printError("Input %s XML fragment:".formatted(ordinal));
    }
    return (text != null
            ? CibXml.parse(text)
            : Optional.ofNullable(standardInput ? "-" : file)
                .flatMap(path -> CibXml.read(path, call.process())))
        .orElseThrow(
            () -> ExitStatus.DATAERR.exception("Could not parse the %s XML fragment", ordinal));
  }

  private ExitStatus compare(Element original, Element changed) {
    if (!original.is(changed.name())) {
      throw ExitStatus.DATAERR.exception(
          "Cannot compare <%s> with <%s>: the root elements must be the same",
          original.name(), changed.name());
    }
    if (unversioned) {
      PatchBuilder.VERSION.forEach(field -> changed.set(field, original.get(field)));
    }
    if (LegacyPatch.isUsedFor(original)) {
      Optional<Element> legacy = LegacyPatch.between(original, changed, !unversioned);
      legacy.map(CibXml::text).ifPresent(output::print);
      return legacy.isPresent() ? ExitStatus.ERROR : ExitStatus.OK;
    }
    Element patch = PatchBuilder.between(original, changed, !asCib).orElse(null);
    if (patch == null) {
      return ExitStatus.OK;
    }
    if (asCib) {
      patch.set("digest", Digests.versioned(changed));
    } else if (unversioned) {
      patch.child("version").detach();
    }
    output.print(CibXml.text(patch));
    return ExitStatus.ERROR;
  }

  private ExitStatus apply(Element document, Element diff) {
    try {
      Patch patch = new Patch(diff);
      if (asCib) {
        patch.requireApplicableTo(CibVersion.of(document), Comparator.naturalOrder());
      }
      patch.applyTo(document);
      patch.requireDigestOf(document);
    } catch (ToolException e) {
      throw e.status().exception("Could not apply patch: " + e.getMessage());
    }
    output.print(CibXml.text(document));
    return ExitStatus.OK;
  }
}
