package io.rulemaker.membership.store;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.ElementPatch;
import io.rulemaker.cib.value.UnsupportedFormatException;
import io.rulemaker.controller.port.ConfigurationStore;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.Reply;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Stores a member's persistent state as files in a directory (L-10). Each version is a new file
 * that is written completely, including its digest, before it gets its final name, so a power
 * failure never corrupts earlier versions. The file name also contains the promised term, which
 * therefore survives even if the content becomes unreadable. A vote only renames the newest file. A
 * full disk does not prevent writes ({@link ReservedSpace}). Must be used by only one process and
 * one thread at a time.
 *
 * <p>Most versions of a large configuration are stored as a change to the last whole one, their
 * <i>base</i>. No version depends on more than that one file.
 */
public final class FileConfigurationStore implements ConfigurationStore {
  public static final int RETAINED_VERSIONS = 100;

  private static final int FILES_RETAINED_WHEN_FULL = 10;

  /** The size, in elements, below which every version is stored whole. */
  private static final int MIN_SIZE_FOR_CHANGES = 1_000;

  /** Limits the versions that are lost if their base is corrupt. */
  private static final int MAX_CHANGES_PER_BASE = 20;

  private static final Pattern NAME = Pattern.compile("cib-(\\d{1,18})-(\\d{1,18})\\.xml");

  private final StoreDirectory directory;
  private final ReservedSpace reserve;
  private final Consumer<String> warnings;
  private long newest = -1;

  /** The newest file and the state that it holds; null if that is not known for certain. */
  private @Nullable Current current;

  /** The last whole version that this process has written; null if the next must be whole. */
  private @Nullable Base base;

  private record Base(long number, Element cib, int bytes) {}

  private record Current(Version version, MemberDocument document) {}

  private record Version(long number, long promised, String file) {
    Version(long number, long promised) {
      this(number, promised, "cib-" + number + "-" + promised + ".xml");
    }
  }

  /** Creates a store; {@code warnings} receives one line for each corrupt version. */
  public FileConfigurationStore(StoreDirectory directory, Consumer<String> warnings) {
    this.directory = directory;
    this.reserve = new ReservedSpace(directory);
    this.warnings = warnings;
  }

  @Override
  public Optional<MemberDocument> load() throws StoreException {
    List<Version> versions = versions();
    if (versions.isEmpty()) {
      return Optional.empty();
    }
    long promised = versions.stream().mapToLong(Version::promised).max().orElseThrow();
    DocumentFile.Bases bases = bases(versions);
    for (Version version : versions) {
      try {
        MemberDocument document = DocumentFile.read(read(version), bases);
        boolean rolledBack = version != versions.get(0);
        current = rolledBack ? null : new Current(version, document);
        if (rolledBack) {
          warnings.accept(
              "loaded the configuration from the older version '" + path(version) + "'");
        }
        return Optional.of(
            new MemberDocument(
                Math.max(promised, document.promised()),
                document.writtenIn(),
                document.cib(),
                document.recovering() || rolledBack));
      } catch (UnsupportedFormatException e) {
        // An older version would silently undo the changes that a later release has stored.
        throw new StoreException("cannot load '" + path(version) + "': " + e.getMessage(), e);
      } catch (DocumentFile.CorruptFileException | IOException e) {
        warnings.accept("configuration file '" + path(version) + "' is corrupt: " + e.getMessage());
      }
    }
    String problem =
        "all %d versions of the configuration in '%s' are corrupt; if the other members are"
            + " healthy, remove the directory and restart the service";
    throw new StoreException(problem.formatted(versions.size(), directory), null);
  }

  @Override
  public void store(MemberDocument document) throws StoreException {
    Current before = current;
    current = null; // A failed write may leave a newer file behind.
    Version renamed = before == null ? null : storeVote(before, document);
    current = new Current(renamed != null ? renamed : storeVersion(document), document);
  }

  /** Renames the newest file. Returns null if more than the vote has changed, or if that fails. */
  private @Nullable Version storeVote(Current before, MemberDocument document) {
    Version renamed = new Version(before.version().number(), document.promised());
    if (renamed.promised() <= before.version().promised()
        || !before.document().withPromise(renamed.promised()).equals(document)) {
      return null;
    }
    try {
      directory.rename(before.version().file(), renamed.file());
      return renamed;
    } catch (IOException e) {
      return null; // Writing a version frees space on a full disk, and reports any other failure.
    }
  }

  private Version storeVersion(MemberDocument document) throws StoreException {
    try {
      if (newest < 0) {
        newest = versions().stream().mapToLong(Version::number).max().orElse(0);
      }
      long number = ++newest; // A number is never reused, even if the write fails.

      Version version = new Version(number, document.promised());
      String file = version.file();
      Base last = base;
      base = null; // A failed write may leave a whole version behind, which no change must skip.
      if (last != null && storeChange(file, document, last)) {
        base = last;
      } else {
        storeWhole(version, document);
      }
      if (number % 10 == 0) {
        removeOld(RETAINED_VERSIONS);
      }
      return version;
    } catch (IOException e) {
      throw new StoreException(
          "cannot persist the configuration in '" + directory + "': " + reason(e), e);
    }
  }

  /** Returns false if the version must be stored whole. */
  private boolean storeChange(String file, MemberDocument document, Base last)
      throws StoreException {
    Element cib = document.cib();
    if (cib == null
        || cib.size() < MIN_SIZE_FOR_CHANGES
        || newest - last.number() > MAX_CHANGES_PER_BASE
        || !ElementPatch.isPortable(last.cib(), cib)
        || versions().stream().noneMatch(each -> each.number() == last.number())) {
      return false;
    }
    byte[] content = DocumentFile.writeChange(document, last.number(), last.cib());
    if (content.length > last.bytes() / 4) {
      return false; // The reserved space must suffice for the whole of any version.
    }
    try {
      directory.write(file, content);
      return true;
    } catch (IOException e) {
      return false; // Writing a whole version frees space, and reports any other failure.
    }
  }

  private void storeWhole(Version version, MemberDocument document)
      throws IOException, StoreException {
    byte[] content = DocumentFile.write(document);
    try {
      directory.write(version.file(), content);
      reserve.allocate(content.length);
      Element cib = document.cib();
      base = cib == null ? null : new Base(version.number(), cib.copy(), content.length);
    } catch (IOException e) {
      writeToFullDisk(version.file(), content);
    }
  }

  private void writeToFullDisk(String file, byte[] content) throws IOException, StoreException {
    // Deleting old versions also frees the directory entry that a rename may need.
    removeOld(FILES_RETAINED_WHEN_FULL);
    try {
      directory.write(file, content);
    } catch (IOException e) {
      List<Version> others = versions().stream().filter(it -> !it.file().equals(file)).toList();
      List<String> obsolete = unneeded(others, 1).stream().map(Version::file).toList();
      if (!reserve.write(file, content, obsolete)) {
        throw e;
      }
    }
  }

  /**
   * Returns the stored versions of the configuration, newest first. Thread-safe.
   *
   * @param wanted the version to return, including its configuration; null to list all versions
   * @throws StoreException if the directory cannot be read
   */
  public List<Reply.StoredVersion> history(@Nullable String wanted) throws StoreException {
    Map<String, Reply.StoredVersion> found = new LinkedHashMap<>();
    List<Version> versions = versions();
    DocumentFile.Bases bases = bases(versions);
    for (Version version : versions) {
      try {
        Element cib = DocumentFile.read(read(version), bases).cib();
        String name = cib == null ? "" : CibVersion.of(cib).configuration();
        if (cib != null && (wanted == null || wanted.equals(name))) {
          found.putIfAbsent(
              name,
              Reply.StoredVersion.of(cib, wanted == null ? null : cib.child("configuration")));
          if (wanted != null) {
            break;
          }
        }
      } catch (DocumentFile.CorruptFileException | IOException e) {
        // The file was deleted concurrently or is corrupt. Corruption is reported at startup.
        continue;
      }
    }
    return List.copyOf(found.values());
  }

  /** Returns a reader that parses a base once for all the consecutive changes to it. */
  private DocumentFile.Bases bases(List<Version> versions) {
    Map<Long, Element> last = new HashMap<>();
    return number -> {
      Element cib = last.get(number);
      if (cib == null) {
        cib = readBase(versions, number);
        last.clear();
        last.put(number, cib);
      }
      return cib;
    };
  }

  private Element readBase(List<Version> versions, long number)
      throws DocumentFile.CorruptFileException, UnsupportedFormatException {
    try {
      Version version =
          versions.stream()
              .filter(each -> each.number() == number)
              .findFirst()
              .orElseThrow(() -> new IOException("the file is missing"));
      return DocumentFile.read(read(version)).requireCib();
    } catch (DocumentFile.CorruptFileException | IOException | StoreException e) {
      throw new DocumentFile.CorruptFileException(
          "it changes version " + number + ", which cannot be read: " + e.getMessage(), e);
    }
  }

  /** Reads a version, even if a vote has renamed its file since the directory was listed. */
  private byte[] read(Version version) throws IOException, StoreException {
    try {
      return directory.read(version.file());
    } catch (NoSuchFileException e) {
      return read(
          versions().stream()
              .filter(
                  now -> now.number() == version.number() && now.promised() > version.promised())
              .findFirst()
              .orElseThrow(() -> e));
    }
  }

  private String path(Version version) {
    return directory + "/" + version.file();
  }

  private static @Nullable String reason(IOException e) {
    return e.getClass() == IOException.class
        ? e.getMessage()
        : e.getClass().getSimpleName() + ": " + e.getMessage();
  }

  private void removeOld(int retainCount) throws IOException, StoreException {
    for (Version version : unneeded(versions(), retainCount)) {
      directory.delete(version.file());
    }
  }

  /** Returns the versions other than the newest ones and their bases. */
  private List<Version> unneeded(List<Version> versions, int retainCount) {
    if (versions.size() <= retainCount) {
      return List.of();
    }
    // The base of any version in between is either retained, or one of these.
    List<OptionalLong> needed =
        List.of(baseOf(versions.get(0)), baseOf(versions.get(retainCount - 1)));
    return versions.stream()
        .skip(retainCount)
        .filter(each -> !needed.contains(OptionalLong.of(each.number())))
        .toList();
  }

  private OptionalLong baseOf(Version version) {
    try {
      return DocumentFile.baseOf(directory.read(version.file()));
    } catch (IOException e) {
      return OptionalLong.empty(); // A version that cannot be read needs no base.
    }
  }

  /** Returns all versions, including corrupt ones, newest first. */
  private List<Version> versions() throws StoreException {
    List<Version> versions = new ArrayList<>();
    try {
      for (String file : directory.list()) {
        Matcher name = NAME.matcher(file);
        if (name.matches()) {
          versions.add(
              new Version(Long.parseLong(name.group(1)), Long.parseLong(name.group(2)), file));
        }
      }
    } catch (IOException e) {
      throw new StoreException("cannot read directory '" + directory + "': " + reason(e), e);
    }
    versions.sort(Comparator.comparingLong(Version::number).reversed());
    return versions;
  }
}
