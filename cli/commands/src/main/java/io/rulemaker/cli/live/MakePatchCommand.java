package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.ConfigurationSource;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.edit.XmlDiff;
import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.ExitCodes;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Implements {@code crm_diff}. Needs no running cluster. */
@Command(
    name = "make-patch",
    hidden = true,
    mixinStandardHelpOptions = true,
    description = "Print the difference between two XML documents, for 'configure patch'.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the documents are equal",
      "1:the documents differ",
      LiveExitCodes.USAGE,
      "65:a document cannot be read"
    })
public final class MakePatchCommand implements Callable<Integer> {
  private final Console console;

  @Option(
      names = "--original",
      required = true,
      paramLabel = "FILE|XML",
      description = "The document before the change.")
  private String original;

  @Option(
      names = "--new",
      required = true,
      paramLabel = "FILE|XML",
      description = "The document after the change.")
  private String changed;

  @Option(names = "--no-version", description = "Omit the CIB versions from the patch.")
  private boolean noVersion;

  /** Called by the CLI's command factory. */
  public MakePatchCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    Element source = read(original);
    Element patch;
    try {
      patch = XmlDiff.between(source, read(changed), source.is("cib") && !noVersion);
    } catch (EditException e) {
      throw new AdminException(INVALID_INPUT, e.getMessage(), e);
    }
    if (patch.child("change") == null) {
      return ExitCodes.OK;
    }
    console.line(CibWriter.write(patch).stripTrailing());
    return ExitCodes.PROBLEM_FOUND;
  }

  private static Element read(String fileOrXml) {
    return ConfigurationSource.read(fileOrXml).requireXml("crm_diff", INVALID_INPUT);
  }
}
