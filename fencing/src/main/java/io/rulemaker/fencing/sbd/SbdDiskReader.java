package io.rulemaker.fencing.sbd;

import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.agents.process.ProcessSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads shared disks with the {@code sbd} program; never writes to them. */
record SbdDiskReader(ProcessRunner processes) {
  private static final String PROGRAM = "/usr/sbin/sbd";
  private static final long TIMEOUT_MS = 5_000;
  private static final Pattern HEADER =
      Pattern.compile(
          "(?s)UUID\\s*: (\\S+).*\\(watchdog\\)\\s*: (\\d{1,6}).*\\(msgwait\\)\\s*: (\\d{1,6})");
  private static final Pattern SLOT = Pattern.compile("(?m)^(\\d{1,3})\\t(\\S+)");

  /** Reads the given disks and returns those that are readable and initialized. */
  CompletableFuture<List<SbdDisk>> read(List<String> paths) {
    List<CompletableFuture<Optional<SbdDisk>>> disks = paths.stream().map(this::read).toList();
    return CompletableFuture.allOf(disks.toArray(CompletableFuture<?>[]::new))
        .thenApply(done -> disks.stream().flatMap(disk -> disk.join().stream()).toList());
  }

  private CompletableFuture<Optional<SbdDisk>> read(String path) {
    return run(path, "dump")
        .thenCombine(
            run(path, "list"),
            (dump, list) ->
                dump.succeeded() && list.succeeded()
                    ? parse(path, dump.output(), list.output())
                    : Optional.empty());
  }

  private static Optional<SbdDisk> parse(String path, String dump, String list) {
    Matcher header = HEADER.matcher(dump);
    if (!header.find()) {
      return Optional.empty();
    }
    Map<String, Integer> slots = new HashMap<>();
    for (Matcher slot = SLOT.matcher(list); slot.find(); ) {
      slots.put(slot.group(2), Integer.valueOf(slot.group(1)));
    }
    int watchdogSeconds = Integer.parseInt(header.group(2));
    int msgwaitSeconds = Integer.parseInt(header.group(3));
    return Optional.of(new SbdDisk(path, header.group(1), watchdogSeconds, msgwaitSeconds, slots));
  }

  private CompletableFuture<ProcessOutcome> run(String path, String command) {
    CompletableFuture<ProcessOutcome> outcome = new CompletableFuture<>();
    processes.run(
        new ProcessSpec(List.of(PROGRAM, "-d", path, command), Map.of(), "", TIMEOUT_MS),
        outcome::complete);
    return outcome;
  }
}
