package io.rulemaker.tools.cib;

import io.rulemaker.cib.value.Integers;
import io.rulemaker.common.BundledFiles;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.OutputOptions;
import io.rulemaker.tools.common.Tool;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code crm_error}: describes the exit codes and return codes that appear in Pacemaker's output.
 */
public final class CrmError extends Tool {
  /** Codes above this value are legacy return codes; those below it are system error numbers. */
  private static final int LEGACY_BASE = 200;

  @Mixin final OutputOptions outputOptions = new OutputOptions();

  @Option(
      names = {"-n", "--name"},
      description = "Also print the name of each code.")
  private boolean named;

  @Option(
      names = {"-l", "--list"},
      description = "List all known codes.")
  private boolean list;

  @Option(
      names = {"-X", "--exit"},
      description = "Interpret each CODE as a process exit code.")
  private boolean exitCodes;

  @Option(
      names = {"-r", "--rc"},
      description = "Interpret each CODE as a standard Pacemaker return code.")
  private boolean standardCodes;

  @Option(
      names = {"-V", "--verbose"},
      description = "Accepted for compatibility; there is no debug output.")
  private boolean[] verbose;

  @Parameters(paramLabel = "CODE", description = "Numeric codes to describe.")
  private List<String> numbers = new ArrayList<>();

  private record Code(int number, String name, String description) {}

  @Override
  protected ExitStatus run() {
    List<Code> known = exitCodes ? exitCodes() : returnCodes();
    if (list || numbers.isEmpty()) {
      known.stream()
          .filter(code -> !code.name().equals("Unknown"))
          .forEach(code -> print(code, named ? "%5d: %-26s  %s" : "%5d: %3$s"));
    } else {
      numbers.forEach(text -> print(find(known, text), named ? "%2$s - %3$s" : "%3$s"));
    }
    return ExitStatus.OK;
  }

  private Code find(List<Code> known, String text) {
    int number = Integers.parse(text, Integer.MIN_VALUE); // which is described as an unknown code
    int key = exitCodes || standardCodes ? number : Math.abs(number);
    return known.stream()
        .filter(code -> code.number() == key)
        .map(code -> new Code(number, code.name(), code.description()))
        .findFirst()
        .orElseGet(() -> unknown(number, key));
  }

  private Code unknown(int number, int key) {
    if (exitCodes) {
      return new Code(
          number,
          "CRM_EX_UNKNOWN",
          key > 128 && key < 256 ? "Interrupted by signal" : "Unknown exit status");
    }
    return new Code(number, "Unknown", key < 0 ? "Error" : "Unknown error " + key);
  }

  private void print(Code code, String format) {
    output.line(format, code.number(), code.name(), code.description());
    output
        .xml()
        .add("result-code")
        .set("code", code.number())
        .set("name", named ? code.name() : null)
        .set("description", code.description());
  }

  private static List<Code> exitCodes() {
    return Stream.of(ExitStatus.values())
        .map(status -> new Code(status.code(), "CRM_EX_" + status.name(), status.description()))
        .toList();
  }

  private List<Code> returnCodes() {
    return BundledFiles.rows(CrmError.class, "return-codes.txt").stream()
        .map(line -> line.split(" ", 3))
        .map(fields -> new Code(Integer.parseInt(fields[0]), fields[1], fields[2]))
        .filter(code -> standardCodes ? code.number() < LEGACY_BASE : code.number() >= 0)
        .toList();
  }
}
