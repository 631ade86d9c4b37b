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

  private final Path folder;
  private final Map<String, PolicySet> compiled = new HashMap<>();
  private List<Kept> kept = new ArrayList<>();

  /** A persisted set, stored in the directory {@code NUMBER-NAME}. */
  private record Kept(long number, String name, Path folder) {}

  /**
   * Creates a store. Call {@link #open} to load it.
   *
   * @param folder the directory in which sets are stored; no other process may write to it
   */
  public PolicyStore(Path folder) {
    this.folder = folder;
  }

  /**
   * Loads the list of stored sets.
   *
   * @throws IOException if the directory cannot be read
   */
  public synchronized void open() throws IOException {
    Files.createDirectories(folder);
    kept = new ArrayList<>();
    try (Stream<Path> folders = Files.list(folder)) {
      for (Path each : folders.toList()) {
        String[] parts = each.getFileName().toString().split("-", 2);
        if (parts.length == 2 && parts[0].matches("\\d{1,18}")) {
          kept.add(new Kept(Long.parseLong(parts[0]), parts[1], each));
        }
      }
    }
    kept.sort(Comparator.comparingLong(Kept::number).reversed());
  }

  /** Returns the names of all sets, newest first. A set without policies has the empty name. */
  public synchronized List<String> names() {
    return kept.stream().map(Kept::name).toList();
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
    for (Kept one : kept) {
      if (one.name().equals(name)) {
        PolicySet set = compile(read(one.folder()));
        compiled.put(name, set);
        return set;
      }
    }
    throw new PolicyException(List.of("policy set '" + name + "' is not stored on this node"));
  }

  /** Reads the policies in a set's directory and labels them with their original paths. */
  private static List<PolicySource> read(Path folder) throws PolicyException {
    List<PolicySource> sources = PolicySource.read(List.of(folder));
    try {
      List<String> origins = Files.readAllLines(folder.resolve(ORIGINS));
      return IntStream.range(0, sources.size())
          .mapToObj(i -> new PolicySource(origins.get(i), sources.get(i).text()))
          .toList();
    } catch (IOException | IndexOutOfBoundsException e) {
      return sources; // the original paths are only used in messages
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
    PolicySet set = compile(sources); // compilation is slow, so do not hold the lock
    put(nameOf(sources), set, sources);
  }

  private synchronized void put(String name, PolicySet set, List<PolicySource> sources)
      throws IOException {
    if (kept.isEmpty() || !kept.get(0).name().equals(name)) {
      keep(name, sources);
    }
    compiled.putIfAbsent(name, set);
  }

  /**
   * Returns the name of the set with these policies: a digest of their texts, or an empty string if
   * there are none.
   */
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
  private void keep(String set, List<PolicySource> sources) throws IOException {
    long number = kept.isEmpty() ? 1 : kept.get(0).number() + 1;
    Path unfinished = folder.resolve("unfinished");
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
    Path finished = folder.resolve(number + "-" + set);
    Files.move(unfinished, finished, StandardCopyOption.ATOMIC_MOVE);
    force(folder);
    List<Kept> others = new ArrayList<>(kept);
    kept.add(0, new Kept(number, set, finished));
    for (int i = 0; i < others.size(); i++) {
      if (i >= MAX_RETAINED - 1 || others.get(i).name().equals(set)) {
        kept.remove(others.get(i));
        Files.move(others.get(i).folder(), unfinished, StandardCopyOption.ATOMIC_MOVE);
        delete(unfinished); // renamed first, so that a partly deleted set never looks complete
      }
    }
    compiled.keySet().retainAll(names());
  }

  private static void force(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  private static void delete(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return;
    }
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        Files.delete(file);
      }
    }
    Files.delete(folder);
  }
}
