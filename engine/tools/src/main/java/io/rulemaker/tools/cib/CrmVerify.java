package io.rulemaker.tools.cib;

import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.analysis.verify.ConfigurationVerifier;
import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Problem;
import io.rulemaker.tools.common.CibFile;
import io.rulemaker.tools.common.CibXml;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.OutputOptions;
import io.rulemaker.tools.common.Tool;
import io.rulemaker.tools.common.ToolException;
import java.util.ArrayList;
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

  @Override
  protected ExitStatus run() {
    call.process().requireOwnProcess();
    try {
      return verify(read());
    } catch (ToolException e) {
      // Unlike the other tools, crm_verify never includes its errors in the XML result.
      call.process().printError(errorText(e) + "\n");
      return e.status();
    }
  }

  private ExitStatus verify(Element cib) {
    if (!cib.is("cib")) {
      throw ExitStatus.PROTOCOL.exception(
          "This tool can only check complete configurations (i.e. those starting with <cib>).");
    }
    if (copy != null) {
      CibXml.write(cib, copy, call.process());
    }
    boolean hasStatus = cib.child("status") != null;
    cib.getOrCreateChild("status");
    Optional<String> violation = CibSchema.violation(cib);
    if (violation.isPresent()) {
      call.process().printError("Relax-NG validity error : " + violation.get() + "\n");
      throw failure(INVALID);
    }
    if (!CibSchema.isEnabled(cib)) {
      call.process().printError(CibSchema.DISABLED + "\n");
    }
    return check(CibXml.withoutComments(cib), hasStatus);
  }

  private ExitStatus check(Element cib, boolean hasStatus) {
    Cluster cluster = Cibs.observe(cib);
    List<Finding> findings = new ArrayList<>();
    FindingSearch search = new FindingSearch(cib, cluster, findings);
    search.checkOptions();
    boolean draft = live && call.isOnFile();
    for (Problem problem : ConfigurationVerifier.verify(Cibs.upgraded(cib))) {
      findings.addAll(ProblemWording.of(problem, cluster.options().fencingEnabled, draft));
    }
    search.checkObjects(hasStatus);
    // crmsh passes -VV and displays every unrecognized line as an error.
    findings.stream()
        .filter(finding -> verbose.length >= finding.verbosity())
        .forEach(finding -> call.process().printError(finding.text() + "\n"));
    List<Finding.Level> levels = findings.stream().map(Finding::level).toList();
    if (levels.contains(Finding.Level.ERROR)) {
      throw failure(INVALID);
    }
    if (levels.contains(Finding.Level.WARNING)) {
      throw failure("Warnings found during check: config may not be valid");
    }
    return ExitStatus.OK;
  }

  private ToolException failure(String verdict) {
    return ExitStatus.CONFIG.exception(
        verdict + (verbose.length == 0 ? "\n-V may provide more details" : ""));
  }

  private Element read() {
    if (live) {
      try {
        return call.file()
            .map(CibFile::read)
            .orElseGet(() -> new LiveStore(call.admin(), call).read());
      } catch (ToolException e) {
        throw ExitStatus.NOINPUT.exception("CIB query failed: Input file not available");
      }
    }
    if (file != null) {
      return CibXml.read(file, call.process())
          .orElseThrow(() -> ExitStatus.ERROR.exception("Couldn't parse input file: %s", file));
    }
    if (text != null) {
      return CibXml.parse(text)
          .orElseThrow(() -> ExitStatus.ERROR.exception("Couldn't parse input string: %s", text));
    }
    if (pipe) {
      return CibXml.read(null, call.process())
          .orElseThrow(() -> ExitStatus.ERROR.exception("Couldn't parse input from STDIN."));
    }
    throw ExitStatus.ERROR.exception(
        "No configuration source specified.  Use --help for usage information.");
  }
}
