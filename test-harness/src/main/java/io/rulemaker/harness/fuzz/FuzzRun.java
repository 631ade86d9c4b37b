package io.rulemaker.harness.fuzz;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.harness.generate.RandomClusters;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.transition.GraphXml;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Runs the scheduler on corrupted CIBs. Each input must quickly produce either a decision or a
 * one-line error.
 */
public final class FuzzRun {
  private static final long SLOW_THRESHOLD_MS = 10_000;

  private final Path directory;
  private final Consumer<String> out;
  private final List<Element> recorded = new ArrayList<>();
  private final Scheduler scheduler = new Scheduler(PolicySet.builtIn());

  /**
   * The result of a run.
   *
   * @param decided the number of inputs that produced a decision
   * @param rejected the number of inputs rejected with a one-line error
   * @param crashed the number of inputs that caused an unexpected exception
   * @param tooSlow the number of inputs that took more than ten seconds
   * @param slowestMs the longest time taken by one input
   */
  public record Result(int decided, int rejected, int crashed, int tooSlow, long slowestMs) {}

  /**
   * Creates a run that saves crashing and slow inputs in a directory.
   *
   * @param recorded CIB files to mutate in addition to random clusters
   */
  public FuzzRun(Path directory, Consumer<String> out, List<Path> recorded)
      throws IOException, CibException {
    this.directory = Files.createDirectories(directory);
    this.out = out;
    for (Path file : recorded) {
      this.recorded.add(CibReader.read(file));
    }
  }

  /** Tests one input for each seed from {@code first} (inclusive) to {@code last} (exclusive). */
  public Result run(long first, long last) throws IOException {
    int decided = 0;
    int rejected = 0;
    int crashed = 0;
    int tooSlow = 0;
    long slowest = 0;
    for (long seed = first; seed < last; seed++) {
      boolean useRecorded = !recorded.isEmpty() && seed % 2 == 0;
      Element cib =
          useRecorded
              ? recorded.get((int) (seed / 2 % recorded.size()))
              : RandomClusters.of(seed / 5);
      byte[] input = new CibMutator(new Random(seed)).mutate(cib);
      long start = System.nanoTime();
      try {
        decide(input);
        decided++;
      } catch (CibException e) {
        rejected++;
      } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
        crashed++;
        StackTraceElement[] trace = e.getStackTrace();
        report(seed, input, e + (trace.length > 0 ? " at " + trace[0] : ""));
      }
      long ms = (System.nanoTime() - start) / 1_000_000;
      if (ms > SLOW_THRESHOLD_MS) {
        tooSlow++;
        report(seed, input, "took " + ms + " ms");
      }
      slowest = Math.max(slowest, ms);
    }
    return new Result(decided, rejected, crashed, tooSlow, slowest);
  }

  private void report(long seed, byte[] input, String problem) throws IOException {
    Files.write(directory.resolve("fuzz-" + seed + ".xml"), input);
    out.accept("seed " + seed + ": " + problem);
  }

  private void decide(byte[] input) throws CibException {
    Element cib = CibReader.read(new ByteArrayInputStream(input), "input");
    SchemaUpgrade.upgrade(cib, notice -> {});
    CibWriter.write(
        GraphXml.write(scheduler.schedule(new ClusterSnapshot(cib, 1_700_000_000L)).graph()));
  }
}
