package io.rulemaker.harness;

import io.rulemaker.cli.console.Console;
import io.rulemaker.common.TemporaryDirectory;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.harness.mutation.Checkout;
import io.rulemaker.harness.mutation.Mutant;
import io.rulemaker.harness.mutation.MutantCompiler;
import io.rulemaker.harness.mutation.ScriptedTests;
import io.rulemaker.harness.mutation.SeedSearch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks that the simulator notices when a safeguard of the member protocol is removed. */
@Command(
    name = "mutants",
    mixinStandardHelpOptions = true,
    description =
        "Remove one protocol safeguard at a time from a copy of the code, and check that a"
            + " simulation or a scripted test fails. See test-harness/mutants/README.md.",
    exitCodeList = {
      "0:every mutant was noticed",
      "1:a mutant survived",
      "64:invalid option or argument",
      "65:a mutant is invalid, no longer applies or does not compile",
      "69:the sources, the compiler or the compiled tests are missing, or a scripted test does"
          + " not pass without its mutant"
    })
final class TryMutantsCommand extends HarnessCommand implements Callable<Integer> {
  @Mixin private RangeChecks checks;

  @Parameters(arity = "0..*", paramLabel = "NAME", description = "Mutants to test (default: all).")
  private List<String> names = new ArrayList<>();

  @Option(
      names = "--seed",
      defaultValue = "1",
      description = "First of the consecutive random seeds to test (default: ${DEFAULT-VALUE}).")
  private long seed;

  @Option(
      names = "--count",
      defaultValue = "300",
      description = "Maximum number of seeds for each mutant (default: ${DEFAULT-VALUE}).")
  private long count;

  @Option(
      names = "--trace",
      description = "Run only --seed with one mutant, and print every event.")
  private boolean trace;

  private enum Outcome {
    NOTICED_BY_SEED,
    NOTICED_BY_TEST,
    SURVIVED
  }

  TryMutantsCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() throws CommandFailure, IOException, InterruptedException {
    checks.atLeast(1, "--count");
    checks.exclusive("--trace", "--count");
    checks.onlyIf(names.size() == 1, "to a single mutant", "--trace");
    String launcher = System.getenv("RULEMAKER_LAUNCHER");
    Checkout checkout =
        new Checkout(launcher == null ? Path.of("") : Path.of(launcher).getParent());
    List<Mutant> mutants = select(checkout.mutants());
    checks.onlyIf(mutants.get(0).reason() == null, "to a mutant that runs seeds", "--trace");
    List<Outcome> outcomes = run(checkout, mutants);
    print(
        "%s mutants: %s noticed by a seed, %s noticed by a scripted test, %s survived"
            .formatted(
                outcomes.size(),
                Collections.frequency(outcomes, Outcome.NOTICED_BY_SEED),
                Collections.frequency(outcomes, Outcome.NOTICED_BY_TEST),
                Collections.frequency(outcomes, Outcome.SURVIVED)));
    return exitCode(!outcomes.contains(Outcome.SURVIVED));
  }

  private List<Mutant> select(List<Mutant> all) throws CommandFailure {
    List<String> known = all.stream().map(Mutant::name).toList();
    for (String name : names) {
      if (!known.contains(name)) {
        throw new CommandFailure(ExitCodes.USAGE, YamlFile.unknown("mutant", name, known));
      }
    }
    return all.stream().filter(each -> names.isEmpty() || names.contains(each.name())).toList();
  }

  private List<Outcome> run(Checkout checkout, List<Mutant> mutants)
      throws CommandFailure, IOException, InterruptedException {
    ScriptedTests tests = new ScriptedTests(checkout);
    SeedSearch search = new SeedSearch(seed, seedCount(), checkout.knownDefects());
    List<Outcome> outcomes = new ArrayList<>();
    try (TemporaryDirectory directory = new TemporaryDirectory();
        MutantCompiler compiler = new MutantCompiler(checkout)) {
      for (Mutant mutant : mutants) {
        compiler.compile(mutant, directory.file(mutant.name()));
        if (mutant.test() != null) {
          tests.requireCompiled(mutant);
        }
      }
      for (Mutant mutant : mutants) {
        Path classes = directory.file(mutant.name());
        Outcome outcome =
            mutant.reason() == null ? runSeeds(search, mutant, classes) : Outcome.SURVIVED;
        boolean needsTest = outcome == Outcome.SURVIVED && mutant.test() != null && !trace;
        outcomes.add(needsTest ? runTest(tests, mutant, classes) : outcome);
      }
    }
    return outcomes;
  }

  private long seedCount() {
    return trace ? 1 : count;
  }

  private Outcome runSeeds(SeedSearch search, Mutant mutant, Path classes) throws IOException {
    SeedSearch.Finding finding =
        search.search(mutant, classes, trace ? console::line : null).orElse(null);
    if (finding == null) {
      print("%s: SURVIVED %s seeds".formatted(mutant.name(), seedCount()));
      return Outcome.SURVIVED;
    }
    print(
        "%s: noticed after %s of %s seeds, by seed %s: %s"
            .formatted(
                mutant.name(),
                finding.seed() - seed + 1,
                seedCount(),
                finding.seed(),
                finding.problem()));
    return Outcome.NOTICED_BY_SEED;
  }

  private Outcome runTest(ScriptedTests tests, Mutant mutant, Path classes)
      throws CommandFailure, IOException, InterruptedException {
    boolean noticed = tests.notices(mutant, classes);
    print(mutant.name() + (noticed ? ": noticed by test " : ": SURVIVED test ") + mutant.test());
    return noticed ? Outcome.NOTICED_BY_TEST : Outcome.SURVIVED;
  }
}
