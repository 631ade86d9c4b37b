package io.rulemaker.rules;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Stores successive versions of the user policies as policy sets, each named by a digest of its
 * content. If one file is invalid, the whole set is rejected. Valid sets are persisted, so that the
 * node can fall back to an earlier set when a newer one fails, even after a restart. Thread-safe.
 */
public final class PolicyStore {
  /** The maximum number of sets to retain. */
  private static final int MAX_RETAINED = 10;

  private static final int NAME_BYTES = 8;

  /** The file in a set's directory that lists the original paths of its policies, one per line. */
  private static final String ORIGINS = "origins";

  private final Path directory;
  private final Map<String, PolicySet> compiled = new HashMap<>();
  private List<StoredSet> stored = new ArrayList<>();

  /** A persisted set, stored in the directory {@code NUMBER-NAME}. */
  private record StoredSet(long number, String name, Path directory) {}

  /** Creates a store in a directory that no other process writes to. Call {@link #open} next. */
  public PolicyStore(Path directory) {
    this.directory = directory;
  }

  /** Loads the list of stored sets, creating the directory if necessary. */
  public synchronized void open() throws IOException {
    Files.createDirectories(directory);
    stored = new ArrayList<>();
    try (Stream<Path> entries = Files.list(directory)) {
      for (Path each : entries.toList()) {
        String[] parts = each.getFileName().toString().split("-", 2);
        if (parts.length == 2 && parts[0].matches("\\d{1,18}")) {
          stored.add(new StoredSet(Long.parseLong(parts[0]), parts[1], each));
        }
      }
    }
    stored.sort(Comparator.comparingLong(StoredSet::number).reversed());
  }

  /**
   * Returns the names of all stored policy sets, newest first. The name of an empty set is the
   * empty string.
   */
  public synchronized List<String> names() {
    return stored.stream().map(StoredSet::name).toList();
  }

  /**
   * Returns the policies of a set combined with the built-in ones.
   *
   * @throws PolicyException if the set does not exist or is no longer valid
   */
  public synchronized PolicySet get(String name) throws PolicyException {
    PolicySet known = compiled.get(name);
    if (known != null) {
      return known;
    }
    for (StoredSet one : stored) {
      if (one.name().equals(name)) {
        PolicySet set = compile(read(one.directory()));
        compiled.put(name, set);
        return set;
      }
    }
    throw new PolicyException(List.of("policy set '" + name + "' is not stored on this node"));
  }

  /** Reads the policies in a set's directory and labels them with their original paths. */
  private static List<PolicySource> read(Path directory) throws PolicyException {
    List<PolicySource> sources = PolicySource.read(List.of(directory));
    try {
      List<String> origins = Files.readAllLines(directory.resolve(ORIGINS));
      return IntStream.range(0, sources.size())
          .mapToObj(i -> new PolicySource(origins.get(i), sources.get(i).text()))
          .toList();
    } catch (IOException | IndexOutOfBoundsException e) {
      return sources; // Use the files' paths in the store; paths only appear in messages.
    }
  }

  private static PolicySet compile(List<PolicySource> sources) throws PolicyException {
    return sources.isEmpty()
        ? PolicySet.builtIn()
        : PolicySet.builtIn().with(UserPolicies.compile(sources));
  }

  /**
   * Validates policies and stores them as the newest set. On failure the newest set is unchanged.
   *
   * @throws PolicyException listing every problem as {@code file:line: problem; remedy}
   * @throws IOException if the set cannot be written
   */
  public void put(List<PolicySource> sources) throws PolicyException, IOException {
    PolicySet set = compile(sources); // Compilation is slow, so it runs outside the lock.
    put(nameOf(sources), set, sources);
  }

  private synchronized void put(String name, PolicySet set, List<PolicySource> sources)
      throws IOException {
    if (stored.isEmpty() || !stored.get(0).name().equals(name)) {
      persist(name, sources);
    }
    compiled.putIfAbsent(name, set);
  }

  /** Returns the name of a set: a digest of its policies, or an empty string if it has none. */
  public static String nameOf(List<PolicySource> sources) {
    if (sources.isEmpty()) {
      return "";
    }
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      for (PolicySource source : sources) {
        byte[] text = source.text().getBytes(StandardCharsets.UTF_8);
        digest.update((text.length + "\n").getBytes(StandardCharsets.UTF_8));
        digest.update(text);
      }
      return HexFormat.of().formatHex(digest.digest(), 0, NAME_BYTES);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available", e);
    }
  }

  /** Persists a set atomically: after a power failure it exists either completely or not at all. */
  private void persist(String set, List<PolicySource> sources) throws IOException {
    long number = stored.isEmpty() ? 1 : stored.get(0).number() + 1;
    Path unfinished = directory.resolve("unfinished");
    delete(unfinished);
    Files.createDirectories(unfinished);
    for (int i = 0; i < sources.size(); i++) {
      PolicySource source = sources.get(i);
      String name = Path.of(source.file()).getFileName().toString().replaceFirst("\\.drl$", "");
      Path target = unfinished.resolve("%04d-%s.drl".formatted(i, name));
      Files.writeString(target, source.text());
      force(target);
    }
    Path origins = unfinished.resolve(ORIGINS);
    Files.write(origins, sources.stream().map(PolicySource::file).toList());
    force(origins);
    force(unfinished);
    Path finished = directory.resolve(number + "-" + set);
    Files.move(unfinished, finished, StandardCopyOption.ATOMIC_MOVE);
    force(directory);
    List<StoredSet> others = new ArrayList<>(stored);
    stored.add(0, new StoredSet(number, set, finished));
    for (int i = 0; i < others.size(); i++) {
      if (i >= MAX_RETAINED - 1 || others.get(i).name().equals(set)) {
        stored.remove(others.get(i));
        Files.move(others.get(i).directory(), unfinished, StandardCopyOption.ATOMIC_MOVE);
        // The directory was renamed first, so a partly deleted set never looks complete.
        delete(unfinished);
      }
    }
    compiled.keySet().retainAll(names());
  }

  private static void force(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  private static void delete(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return;
    }
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        Files.delete(file);
      }
    }
    Files.delete(directory);
  }
}
