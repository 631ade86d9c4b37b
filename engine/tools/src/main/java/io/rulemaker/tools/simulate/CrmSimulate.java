package io.rulemaker.tools.simulate;

import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.admin.common.PacemakerRelease;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.analysis.simulate.Simulation;
import io.rulemaker.analysis.simulate.SimulationListener;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.tools.common.CallingProcess;
import io.rulemaker.tools.common.CibFile;
import io.rulemaker.tools.common.CibXml;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.OutputOptions;
import io.rulemaker.tools.common.Tool;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows how a cluster responds to its state and to hypothetical events. */
@Command(description = "Show the actions that the cluster would take, and their result.")
public final class CrmSimulate extends Tool {
  @Mixin final OutputOptions outputOptions = new OutputOptions();
  @Mixin private SimulateOptions.StageOptions stages = new SimulateOptions.StageOptions();
  @Mixin private SimulateOptions.DisplayOptions shown = new SimulateOptions.DisplayOptions();
  @Mixin private SimulateOptions.Changes changes = new SimulateOptions.Changes();
  @Mixin private SimulateOptions.Files files = new SimulateOptions.Files();

  @Option(
      names = {"-t", "--set-datetime"},
      paramLabel = "DATETIME",
      description = "Simulate at this ISO 8601 time.")
  private String time;

  /** The input file; null for standard input or the cluster. The last source option applies. */
  private String file;

  private boolean live;

  @Option(
      names = {"-x", "--xml-file"},
      paramLabel = "FILE",
      description = "Read the CIB from a file.")
  void readFile(String path) {
    file = path.equals("-") ? null : path;
    live = false;
  }

  @Option(
      names = {"-p", "--xml-pipe"},
      description = "Read the CIB from standard input.")
  void readPipe(boolean given) {
    readFile("-");
  }

  @Option(
      names = {"-L", "--live-check"},
      description = "Read the CIB from the cluster.")
  void readCluster(boolean given) {
    file = null;
    live = true;
  }

  @Override
  protected ExitStatus run() {
    Path directory = call.process().requireOwnProcess();
    if (stages.profile != null) {
      profile(directory);
      return ExitStatus.OK;
    }
    if (stages.repeat != 1) {
      throw ExitStatus.USAGE.exception("--repeat requires --profile");
    }
    if (live && call.process().variable("CIB_shadow").isPresent()) {
      file = CibFile.selectedBy(call.process()).orElseThrow();
    }
    if (stages.inPlace && file == null && !live) {
      throw ExitStatus.USAGE.exception("--in-place cannot write to standard input");
    }
    if (live && !call.isOnFile()) {
      Reply.State state = call.admin().state();
      return simulate(CibSchema.withoutExtensions(state.cib()), state.policies());
    }
    Element cib = live ? call.admin().state().cib() : read();
    return simulate(cib, ConfiguredPolicies.enabled(cib));
  }

  private Simulator simulator() {
    return new Simulator(stages, shown, changes, files, time);
  }

  private void profile(Path directory) {
    try {
      List<Simulator.Timing> timings =
          simulator()
              .profile(
                  EffectivePolicies.of(List.of()),
                  directory,
                  Comparator.reverseOrder(),
                  output::line);
      XmlNode xml = timings.isEmpty() ? null : output.xml().add("timings");
      for (Simulator.Timing timing : timings) {
        xml.add("timing")
            .set("file", timing.file())
            .set("duration", String.format(Locale.ROOT, "%f", timing.cpuSeconds()));
      }
    } catch (CibException e) {
      throw ExitStatus.DATAERR.exception(e.getMessage());
    }
  }

  private Element read() {
    String name = Objects.requireNonNullElse(file, "standard input");
    try {
      CallingProcess process = call.process();
      byte[] content = file == null ? process.readStandardInput() : process.readFile(file);
      return CibReader.read(CibReader.decompressed(new ByteArrayInputStream(content)), name);
    } catch (IOException e) {
      throw ExitStatus.NOINPUT
          .orInVersion3(ExitStatus.DATAERR)
          .exception("Could not read %s", name);
    } catch (CibException e) {
      throw ExitStatus.DATAERR.exception(e.getMessage());
    }
  }

  private ExitStatus simulate(Element cib, List<PolicySource> policies) {
    if (!CibSchema.isEnabled(cib)) {
      call.process().printError(CibSchema.DISABLED + "\n");
    }
    long now = Cibs.nowSeconds();
    SavedCib saved = new SavedCib(cib, now);
    OutputFiles outputs = simulator().outputs((path, parts) -> write(path, parts, saved));
    SimulationListener report =
        output.isXml() ? new SimulationXml(output, shown) : new SimulationText(output, shown);
    Simulation simulation =
        simulator().simulation(EffectivePolicies.of(policies), now, saved, outputs, report);
    try {
      Simulation.Result result =
          (PacemakerRelease.isVersion3() ? simulation : simulation.incrementingFailCounts())
              .run(cib);
      outputs.finished(
          result.cib(), file != null && (stages.inPlace || live) ? Path.of(file) : null);
      return result.valid() ? ExitStatus.OK : ExitStatus.ERROR;
    } catch (CibException e) {
      throw ExitStatus.CONFIG.exception(e.getMessage());
    }
  }

  /** Gives a transition graph the attributes of Pacemaker 2.1. */
  private static String olderGraph(String graph) {
    return graph
        .replaceAll(
            " crm_feature_set=\"[^\"]*\"", " crm_feature_set=\"" + CibSchema.FEATURE_SET + "\"")
        .replaceFirst(" fencing-timeout=", " stonith-timeout=")
        .replaceFirst(" transition_id=\"1\"", " transition_id=\"0\"");
  }

  private void write(Path path, Stream<String> parts, SavedCib saved) throws IOException {
    String content = parts.collect(Collectors.joining());
    if (path.equals(files.graph)) {
      content = olderGraph(content);
    } else if (path.equals(files.savedInput) && !path.equals(files.savedOutput)) {
      content = CibXml.text(saved.savedInput());
    }
    call.process().writeFile(path.toString(), content.getBytes(StandardCharsets.UTF_8));
  }
}
