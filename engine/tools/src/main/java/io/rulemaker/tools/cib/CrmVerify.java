package io.rulemaker.tools.cib;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.analysis.verify.ConfigurationVerifier;
import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.model.Problem;
import io.rulemaker.tools.common.CibFile;
import io.rulemaker.tools.common.CibSchema;
import io.rulemaker.tools.common.CibXml;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.OutputOptions;
import io.rulemaker.tools.common.Tool;
import io.rulemaker.tools.common.ToolException;
import io.rulemaker.tools.common.ToolOutput;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code crm_verify}: checks a CIB against its schema and for configuration errors. */
public final class CrmVerify extends Tool {
  private static final String INVALID = "Errors found during check: config not valid";

  /** The error of every new cluster, in the words that operators and scripts search for. */
  private static final String NO_FENCE_DEVICE =
      """
      (unpack_resources) \terror: Resource start-up disabled since no STONITH resources have been defined
      (unpack_resources) \terror: Either configure some or disable STONITH with the stonith-enabled option
      (unpack_resources) \terror: NOTE: Clusters with shared data need STONITH to ensure data integrity""";

  @Mixin private final OutputOptions outputOptions = new OutputOptions();

  @Option(
      names = {"-L", "--live-check"},
      description = "Check the CIB of the cluster.")
  private boolean live;

  @Option(
      names = {"-x", "--xml-file"},
      paramLabel = "FILE",
      description = "Check a file.")
  private String file;

  @Option(
      names = {"-X", "--xml-text"},
      paramLabel = "XML",
      description = "Check this text.")
  private String text;

  @Option(
      names = {"-p", "--xml-pipe"},
      description = "Check standard input.")
  private boolean pipe;

  @Option(
      names = {"-S", "--save-xml"},
      paramLabel = "FILE",
      description = "Also write the CIB to a file.")
  private String copy;

  @Option(
      names = {"-V", "--verbose"},
      description = "Print each error; twice: also warnings; three times: also advice.")
  private boolean[] verbose = {};

  @Override
  protected ToolOutput openOutput() {
    return outputOptions.open(call);
  }

  @Override
  protected ExitStatus run() {
    call.process().requireOwnProcess();
    try {
      return verify(read());
    } catch (ToolException e) {
      // Unlike the other tools, this one never puts its errors into the XML result.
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
    List<Problem> problems = ConfigurationVerifier.verify(Cibs.upgraded(cib));
    List<ConfigurationWarning> warnings =
        ConfigurationWarning.find(cib, Cibs.observe(cib), hasStatus);
    // crmsh passes -VV and displays every line as an error, so advice needs -VVV.
    problems.forEach(problem -> print(isError(problem) ? 1 : 3, describe(problem)));
    warnings.forEach(warning -> print(2, warning.toString()));
    if (problems.stream().anyMatch(CrmVerify::isError)) {
      throw failure(INVALID);
    }
    if (!warnings.isEmpty()) {
      throw failure("Warnings found during check: config may not be valid");
    }
    return ExitStatus.OK;
  }

  private static boolean isError(Problem problem) {
    return problem.severity() == Problem.Severity.ERROR;
  }

  private static String describe(Problem problem) {
    return FenceDeviceCoverage.NO_DEVICE_REMEDY.equals(problem.remedy())
        ? NO_FENCE_DEVICE
        : problem.toString();
  }

  private void print(int verbosity, String text) {
    if (verbose.length >= verbosity) {
      call.process().printError(text + "\n");
    }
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
            .orElseGet(() -> new LiveStore(call.admin(), call.tool()).read());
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
