package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.admin.common.ConfigurationSource;
import io.rulemaker.admin.common.ElementJson;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.edit.XmlDiff;
import io.rulemaker.cli.console.Output;
import io.rulemaker.common.command.ExitCodes;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code crm_diff}. Needs no running cluster. */
@Command(
    name = "make-patch",
    hidden = true,
    description = "Print the difference between two XML documents, for 'configure patch'.",
    exitCodeList = {
      "0:the documents are equal",
      "1:the documents differ",
      LiveExitCodes.USAGE,
      "65:a document cannot be read"
    })
public final class MakePatchCommand implements Callable<Integer> {
  @Mixin private Output output;

  @Option(
      names = "--original",
      required = true,
      paramLabel = "FILE|XML",
      description = "XML document before the change, as a file or inline.")
  private String original;

  @Option(
      names = "--new",
      required = true,
      paramLabel = "FILE|XML",
      description = "XML document after the change, as a file or inline.")
  private String changed;

  @Option(names = "--no-version", description = "Omit the CIB versions from the patch.")
  private boolean noVersion;

  @Override
  public Integer call() {
    Element source = read(original);
    Element patch;
    try {
      patch = XmlDiff.between(source, read(changed), source.is("cib") && !noVersion);
    } catch (EditException e) {
      throw INVALID_INPUT.exception(e);
    }
    boolean equal = patch.child("change") == null;
    String text = CibWriter.write(patch).stripTrailing();
    output.show(new ElementJson(patch), equal ? List.of() : List.of(text));
    return equal ? ExitCodes.OK : ExitCodes.PROBLEM_FOUND;
  }

  private static Element read(String fileOrXml) {
    return ConfigurationSource.read(fileOrXml).requireXml("crm_diff", INVALID_INPUT);
  }
}
