package io.rulemaker.admin.analysis;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.analysis.survive.FailureReport;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.text.ClusterReader.Status;
import io.rulemaker.controller.report.ResilienceSummary;
import io.rulemaker.controller.report.RuntimeFacts;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Simulates every single failure in a separate process. The arguments are the scheduler input file
 * and the {@link RuntimeFacts} as JSON. Reads the active policies from standard input ({@link
 * ShadowDecision#input}) and writes a {@link ResilienceSummary} to standard output.
 */
public final class FailureSimulationProcess {
  private FailureSimulationProcess() {}

  public static void main(String[] args) throws IOException, CibException {
    Element cib = ClusterReader.read(Path.of(args[0]), Status.NONE);
    String version = CibVersion.of(cib).configuration();
    SchemaUpgrade.upgrade(cib, notice -> {});
    FailureReport report =
        new FailureReport(
            cib,
            Cibs.decisionTime(cib, 0),
            EffectivePolicies.of(ShadowDecision.readActivePolicies()),
            new ObjectMapper().readValue(args[1], RuntimeFacts.class));
    PrintStream out = new PrintStream(System.out, false, StandardCharsets.UTF_8);
    out.print(new ObjectMapper().writeValueAsString(report.summary(version)));
    out.flush();
  }
}
