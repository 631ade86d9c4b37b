package io.rulemaker.transport.witness;

import io.rulemaker.common.DurableFile;
import io.rulemaker.transport.identity.Bytes;
import io.rulemaker.transport.identity.EnrolledKey;
import io.rulemaker.transport.identity.KeyFiles;
import io.rulemaker.transport.identity.KeyList;
import io.rulemaker.transport.identity.PublicNodeKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The clusters that a witness serves. An operator enrolls one member of a cluster, and the members
 * then keep the witness's copy of their key list up to date. Thread-safe.
 */
public final class EnrolledClusters {
  private static final Logger LOG = LoggerFactory.getLogger(EnrolledClusters.class);

  /** The maximum number of current and former members of one cluster. */
  private static final int MAX_KEYS = 256;

  private final Path enrollments;
  private final Path state;
  private final Map<Path, KeyList> lists = new HashMap<>();

  /**
   * Creates the registry.
   *
   * @param enrollments the directory with the operator's enrollments; only read
   * @param state the directory for the key lists
   */
  public EnrolledClusters(Path enrollments, Path state) {
    this.enrollments = enrollments;
    this.state = state;
  }

  /**
   * Enrolls the cluster of a member, and returns the enrollment file. Deleting the file revokes the
   * enrollment.
   */
  public static Path enroll(Path enrollments, PublicNodeKey member) throws IOException {
    if (!Files.isDirectory(enrollments)) {
      // The witness runs as another user, so grant it access regardless of the umask.
      Files.setPosixFilePermissions(
          DurableFile.createDirectories(enrollments), PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    Path file = fileOf(enrollments, member);
    DurableFile.write(file, Bytes.utf8(member + "\n"), DurableFile.Access.PUBLIC);
    return file;
  }

  /** Returns whether a cluster is enrolled with exactly this key. */
  public static boolean isEnrolled(Path enrollments, PublicNodeKey member) throws IOException {
    Path file = fileOf(enrollments, member);
    return Files.exists(file) && Arrays.equals(Files.readAllBytes(file), Bytes.utf8(member + "\n"));
  }

  /** Returns the enrollment file of a member's cluster. */
  public static Path fileOf(Path enrollments, PublicNodeKey member) {
    return enrollments.resolve(member.cluster());
  }

  /** Returns the entry of the member that presents a certificate chain; throws for other hosts. */
  EnrolledKey admit(X509Certificate[] chain) throws CertificateException {
    PublicNodeKey claimed = PublicNodeKey.of(chain[0]).orElseThrow(EnrolledClusters::notEnrolled);
    try {
      // Verify the signatures without the lock, which every vote needs.
      KeyList known = update(claimed.cluster(), list -> list);
      KeyList renewed = known.renew(claimed.node(), List.of(chain));
      return update(
              claimed.cluster(),
              list ->
                  list.find(claimed.node()).equals(known.find(claimed.node()))
                      ? list.merge(renewed.find(claimed.node()).stream())
                      : list)
          .find(claimed.node())
          .filter(entry -> entry.isValid() && entry.isMember() && entry.key().equals(claimed))
          .orElseThrow(EnrolledClusters::notEnrolled);
    } catch (IOException e) {
      throw new CertificateException(e.getMessage(), e);
    }
  }

  private static CertificateException notEnrolled() {
    return new CertificateException("the key is not enrolled");
  }

  /**
   * Returns the current entry of an admitted member; throws if its access has since been revoked.
   */
  EnrolledKey confirm(EnrolledKey member) throws IOException {
    return update(member.key().cluster(), list -> list)
        .successorOf(member)
        .filter(EnrolledKey::isMember)
        .orElseThrow(() -> new IOException("the key of '" + member.node() + "' is revoked"));
  }

  /**
   * Adopts an entry of a member's key list. An executor's entry is stored only if it replaces that
   * of a former member.
   */
  void learn(EnrolledKey member, String entry) throws IOException {
    try {
      KeyList theirs = KeyList.parse(entry);
      update(
          member.key().cluster(),
          list ->
              list.merge(
                  theirs.stream().filter(it -> it.isMember() || list.find(it.node()).isPresent())));
    } catch (IllegalArgumentException e) {
      throw new IOException("malformed key list", e);
    }
  }

  /** Returns the key that the operator has enrolled for a cluster; throws if there is none. */
  PublicNodeKey enrollment(String cluster) throws IOException {
    return PublicNodeKey.parse(Files.readString(enrollments.resolve(cluster)).strip())
        .orElseThrow(() -> new IOException("the enrollment of " + cluster + " is corrupt"));
  }

  private synchronized KeyList update(String cluster, UnaryOperator<KeyList> change)
      throws IOException {
    PublicNodeKey first = enrollment(cluster);
    // A new enrollment starts a new list, because the members may have lost their keys.
    Path file = state.resolve(cluster + "-" + Long.toHexString(first.id()) + ".keys");
    KeyList before = lists.get(file);
    if (before == null) {
      before = Files.exists(file) ? KeyFiles.readList(file) : KeyList.EMPTY.enrollLocally(first, 0);
    }
    KeyList after = change.apply(before);
    if (after.entries().size() > MAX_KEYS) {
      throw new IOException("cluster " + cluster + " has more than " + MAX_KEYS + " keys");
    }
    lists.put(file, after);
    if (!after.equals(before)) {
      try {
        KeyFiles.writeList(file, after);
      } catch (IOException e) {
        LOG.error("Cannot store the keys of cluster {}: {}", cluster, e.toString());
      }
    }
    return after;
  }
}
