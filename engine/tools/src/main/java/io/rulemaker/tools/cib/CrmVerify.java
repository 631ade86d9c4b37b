package io.rulemaker.tools.cib;

import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.admin.common.PacemakerRelease;
import io.rulemaker.cib.Element;
import io.rulemaker.tools.common.CibFile;
import io.rulemaker.tools.common.CibXml;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.OutputOptions;
import io.rulemaker.tools.common.Tool;
import io.rulemaker.tools.common.ToolException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code crm_verify}: checks a CIB against its schema and for configuration errors. */
public final class CrmVerify extends Tool {
  private static final String INVALID = "Errors found during check: config not valid";

  @Mixin final OutputOptions outputOptions = new OutputOptions();

  @Option(
      names = {"-L", "--live-check"},
      description = "Validate the CIB of the running cluster.")
  private boolean live;

  @Option(
      names = {"-x", "--xml-file"},
      paramLabel = "FILE",
      description = "Validate the CIB in this file.")
  private String file;

  @Option(
      names = {"-X", "--xml-text"},
      paramLabel = "XML",
      description = "Validate the CIB in this XML string.")
  private String text;

  @Option(
      names = {"-p", "--xml-pipe"},
      description = "Validate the CIB read from standard input.")
  private boolean pipe;

  @Option(
      names = {"-S", "--save-xml"},
      paramLabel = "FILE",
      description = "Also write the CIB to a file.")
  private String copy;

  @Option(
      names = {"-V", "--verbose"},
      description =
          "Print each error. Specify twice to include warnings, and three times to"
              + " include advice.")
  private boolean[] verbose = {};

  @Option(
      names = {"-q", "--quiet"},
      description = "Print nothing; the exit code gives the result.")
  private boolean quiet;

  @Override
  protected ExitStatus run() {
    call.process().requireOwnProcessUnlessRoot();
    try {
      return verify(read());
    } catch (ToolException e) {
      report(errorText(e));
      return e.status();
    }
  }

  private ExitStatus verify(Element cib) {
    if (!cib.is("cib")) {
      throw ExitStatus.PROTOCOL
          .orInVersion3(ExitStatus.CONFIG)
          .exception(
              "This tool can only check complete configurations (i.e. those starting with <cib>).");
    }
    if (copy != null) {
      CibXml.write(cib, copy, call.process());
    }
    boolean hasStatus = cib.child("status") != null;
    cib.getOrCreateChild("status");
    Optional<String> violation = CibSchema.violation(cib);
    if (violation.isPresent()) {
      report("Relax-NG validity error : " + violation.get());
      throw failure(INVALID);
    }
    if (!CibSchema.isEnabled(cib)) {
      report(CibSchema.DISABLED);
    }
    return check(CibXml.withoutComments(cib), hasStatus);
  }

  private ExitStatus check(Element cib, boolean hasStatus) {
    List<Finding> findings =
        call.live().analyzer().run(new Verification(cib, hasStatus, live && call.isOnFile()));
    int verbosity = Math.max(verbose.length, reportsInXml() ? 1 : 0);
    // crmsh passes -VV and displays every unrecognized line as an error.
    findings.stream()
        .filter(finding -> verbosity >= finding.verbosity())
        .forEach(finding -> report(finding.text()));
    List<Finding.Level> levels = findings.stream().map(Finding::level).toList();
    if (levels.contains(Finding.Level.ERROR)) {
      throw failure(INVALID);
    }
    if (levels.contains(Finding.Level.WARNING)) {
      throw failure("Warnings found during check: config may not be valid");
    }
    return ExitStatus.OK;
  }

  /** Pacemaker 2.1.5 never includes the messages in the XML result. */
  private boolean reportsInXml() {
    return output.isXml() && PacemakerRelease.isVersion3();
  }

  private void report(String message) {
    if (!quiet && reportsInXml()) {
      output.error(message.replaceFirst("^\\(\\w+\\) \t", ""));
    } else if (!quiet) {
      call.process().printError(message + "\n");
    }
  }

  private ToolException failure(String verdict) {
    return ExitStatus.CONFIG.exception(
        verdict + (verbose.length == 0 && !reportsInXml() ? "\n-V may provide more details" : ""));
  }

  private Element read() {
    if (live) {
      try {
        return call.file()
            .map(CibFile::read)
            .orElseGet(() -> new LiveStore(call.admin(), call).read());
      } catch (ToolException e) {
        throw ExitStatus.NOINPUT
            .orInVersion3(e.status())
            .exception("CIB query failed: Input file not available");
      }
    }
    if (file != null) {
      return CibXml.read(file, call.process())
          .orElseThrow(
              () ->
                  ExitStatus.ERROR
                      .orInVersion3(ExitStatus.CONFIG)
                      .exception("Couldn't parse input file: %s", file));
    }
    if (text != null) {
      return CibXml.parse(text)
          .orElseThrow(
              () ->
                  ExitStatus.ERROR
                      .orInVersion3(ExitStatus.CONFIG)
                      .exception("Couldn't parse input string: %s", text));
    }
    if (pipe) {
      return CibXml.read(null, call.process())
          .orElseThrow(
              () ->
                  ExitStatus.ERROR
                      .orInVersion3(ExitStatus.CONFIG)
                      .exception("Couldn't parse input from STDIN."));
    }
    throw ExitStatus.ERROR.exception(
        "No configuration source specified.  Use --help for usage information.");
  }
}
