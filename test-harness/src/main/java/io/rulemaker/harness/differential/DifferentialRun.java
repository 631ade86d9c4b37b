package io.rulemaker.harness.differential;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.harness.corpus.Difference;
import io.rulemaker.harness.corpus.InputPaths;
import io.rulemaker.harness.generate.RandomClusters;
import io.rulemaker.harness.generate.RandomEdits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Runs Rulemaker and {@code crm_simulate} (the peer) on the same clusters and compares them. It
 * also checks that Rulemaker's decision is the same on all {@link InputPaths}.
 */
public final class DifferentialRun {
  private static final int MAX_SHOWN_LINES = 12;
  private static final String MATCHES_RECORDING =
      "the decision matches a later Pacemaker release's recording of the same cluster";

  private final Path directory;
  private final Consumer<String> out;
  private final Comparison comparison;
  private final KnownDifferences knownDifferences;
  private final TreeMap<String, Integer> known = new TreeMap<>();
  private final boolean minimize;
  private int decided;
  private int equal;
  private int rejected;
  private int unexplained;
  private int pathDependent;

  /**
   * The result of a run.
   *
   * @param decided the number of clusters that both schedulers decided
   * @param equal the number of clusters with identical decisions
   * @param rejected the number of clusters that the peer rejected
   * @param known the number of clusters with a known difference, by reason; a cluster may count
   *     under several reasons
   * @param unexplained the number of clusters with any other difference
   * @param pathDependent the number of clusters whose decision depends on the input path
   */
  public record Result(
      int decided,
      int equal,
      int rejected,
      TreeMap<String, Integer> known,
      int unexplained,
      int pathDependent) {}

  /**
   * Creates a run that writes minimized clusters to a directory.
   *
   * @param minimize whether to reduce each differing cluster to a minimal cluster that still shows
   *     a difference
   * @param now the decision time for clusters that do not record one, in seconds since the Unix
   *     epoch
   */
  public DifferentialRun(Path directory, Consumer<String> out, boolean minimize, long now)
      throws IOException {
    this.directory = Files.createDirectories(directory);
    Files.deleteIfExists(directory.resolve("reasons.txt"));
    this.comparison =
        new Comparison(new PeerScheduler(Files.createDirectories(directory.resolve("peer"))), now);
    this.knownDifferences = new KnownDifferences(comparison);
    this.out = out;
    this.minimize = minimize;
  }

  public static boolean isPeerInstalled() {
    return PeerScheduler.installed();
  }

  /**
   * Compares the decisions for the random clusters of seeds {@code first} (inclusive) to {@code
   * last} (exclusive).
   */
  public Result run(long first, long last) throws IOException {
    for (long seed = first; seed < last; seed++) {
      compare("seed-" + seed, RandomClusters.of(seed), () -> false);
    }
    return result();
  }

  /**
   * Compares the decisions for corpus files. A difference is accepted if Rulemaker matches the
   * corpus's expected output, which comes from a later release than the installed peer.
   */
  public Result run(List<Path> files) throws IOException, CibException {
    for (Path file : files) {
      Element cib = CibReader.read(file);
      compare(nameOf(file), cib, () -> matchesRecording(file, cib));
    }
    return result();
  }

  private static String nameOf(Path file) {
    return file.getFileName().toString().replaceFirst("\\.xml$", "");
  }

  /** Returns whether Rulemaker's decision for a corpus file matches its expected output. */
  private static boolean matchesRecording(Path file, Element cib) {
    Path graph = file.resolveSibling("../exp/" + nameOf(file) + ".exp");
    Path scores = file.resolveSibling("../scores/" + nameOf(file) + ".scores");
    if (!Files.exists(graph) || !Files.exists(scores)) {
      return false;
    }
    try {
      List<String> lines =
          Files.readAllLines(scores).stream().filter(line -> line.contains(" score ")).toList();
      ComparableDecision recorded = ComparableDecision.of(Files.readString(graph), lines);
      return LocalSchedulerRunner.decide(cib).differencesFrom(recorded).isEmpty();
    } catch (CibException e) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Compares the decisions for random mutations of recorded clusters.
   *
   * @param count the number of mutations to generate from each cluster
   */
  public Result runMutated(List<Path> files, int count) throws IOException, CibException {
    for (Path file : files) {
      String name = nameOf(file);
      Element recorded = CibReader.read(file);
      for (int seed = 1; seed <= count; seed++) {
        long mixed = 1_000_003L * seed + name.hashCode();
        compare(name + "-changed-" + seed, RandomEdits.of(recorded, mixed), () -> false);
      }
    }
    return result();
  }

  private Result result() {
    return new Result(decided, equal, rejected, known, unexplained, pathDependent);
  }

  private void compare(String name, Element cib, BooleanSupplier matchesRecording)
      throws IOException {
    List<String> pathDifferences = new InputPaths(comparison.now()).differences(cib);
    if (!pathDifferences.isEmpty()) {
      pathDependent++;
      show(name + ": the decision depends on the input path", pathDifferences);
    }
    List<String> differences = comparison.of(cib).orElse(null);
    if (differences == null) {
      rejected++;
      out.accept(name + ": rejected by crm_simulate");
      return;
    }
    decided++;
    if (differences.isEmpty()) {
      equal++;
      return;
    }
    Optional<Set<String>> reasons = knownDifferences.reasons(cib, differences);
    if (reasons.isPresent()) {
      reasons.get().forEach(reason -> known.merge(reason, 1, Integer::sum));
      appendReasons(name, reasons.get());
      return;
    }
    if (matchesRecording.getAsBoolean()) {
      known.merge(MATCHES_RECORDING, 1, Integer::sum);
      return;
    }
    unexplained++;
    if (!minimize) {
      show(name, knownDifferences.findUnexplained(cib, differences));
      return;
    }
    Element small =
        Minimizer.minimize(
            knownDifferences.withoutCauses(cib),
            candidate -> !unexplained(knownDifferences.withoutCauses(candidate)).isEmpty());
    Path file = directory.resolve(name + ".xml");
    Files.writeString(file, CibWriter.write(small));
    show(name + ": " + file, unexplained(small));
  }

  /** Appends a cluster's name and the reasons for its known differences to {@code reasons.txt}. */
  private void appendReasons(String name, Set<String> reasons) throws IOException {
    Files.writeString(
        directory.resolve("reasons.txt"),
        name + "\t" + String.join("\t", reasons) + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  private void show(String title, List<String> differences) {
    out.accept(title);
    Difference.truncate(differences, MAX_SHOWN_LINES).forEach(line -> out.accept("  " + line));
  }

  private List<String> unexplained(Element cib) {
    return knownDifferences.findUnexplained(cib, comparison.of(cib).orElse(List.of()));
  }
}
