package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.DENIED;
import static io.rulemaker.admin.common.AdminException.Kind.TIMEOUT;
import static io.rulemaker.admin.common.AdminException.Kind.TRY_AGAIN;
import static io.rulemaker.admin.common.AdminException.Kind.UNAVAILABLE;

import io.rulemaker.cli.console.Output;
import io.rulemaker.node.https.ServerCertificate;
import io.rulemaker.transport.identity.Bytes;
import io.rulemaker.transport.identity.EnrolledKey;
import io.rulemaker.transport.identity.KeyList;
import io.rulemaker.transport.identity.PublicNodeKey;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Answers the join requests of the listed hosts for {@code cluster setup}. Until the cluster
 * exists, it only records them. It never enrolls a name that has or had another key.
 */
final class SetupServer implements AutoCloseable {
  private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);

  /** How long an enrolled host may take to fetch its files. */
  private static final long DELIVERY_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

  private final SetupPlan plan;
  private final Output output;
  private final RollCall rollCall;
  private final Invitation invitation;

  /** The hosts that this server has enrolled. */
  private final Set<String> enrolled = new TreeSet<>();

  private final Set<String> delivered = new TreeSet<>();

  /** Null until this host is a member. */
  private Admission admission;

  /** Listens on a host without a cluster. */
  static SetupServer ofFounder(SetupPlan plan, Output output) {
    Map<String, String> yamls = new HashMap<>();
    plan.others().forEach(member -> yamls.put(member, plan.settings().yaml()));
    return new SetupServer(plan, null, yamls, output);
  }

  /** Listens on a member. */
  static SetupServer ofMember(SetupPlan plan, Admission admission, Output output)
      throws IOException {
    Map<String, String> yamls = new HashMap<>();
    for (String member : plan.others()) {
      yamls.put(member, admission.nodeYaml(plan.guest(member)));
    }
    return new SetupServer(plan, admission, yamls, output);
  }

  private SetupServer(
      SetupPlan plan, Admission admission, Map<String, String> yamls, Output output) {
    this.plan = plan;
    this.admission = admission;
    this.output = output;
    this.rollCall = new RollCall(plan.others());
    try {
      ServerCertificate certificate = plan.secret().newCertificate();
      this.invitation =
          new Invitation(
              plan.addressOf(plan.node()).resolve(),
              certificate,
              plan.settings().config().port(),
              this::enroll);
      for (String member : plan.others()) {
        invitation.accept(
            plan.secret().codeFor(member, certificate.chain().get(0)),
            plan.guest(member),
            Map.of(Invitation.NODE_YAML, Bytes.utf8(yamls.get(member))));
      }
    } catch (IOException e) {
      throw UNAVAILABLE.exception(e, "%s, or use another --port on all hosts.", e.getMessage());
    } catch (GeneralSecurityException e) {
      throw UNAVAILABLE.exception(e);
    }
  }

  RollCall rollCall() {
    return rollCall;
  }

  /** Enrolls the hosts of a cluster that was just created, so that each receives all keys. */
  synchronized void enrollAll(Admission created, Map<String, byte[]> keys) {
    admission = created;
    keys.forEach((member, key) -> enroll(plan.guest(member), key));
  }

  private synchronized KeyList enroll(Invitation.Guest guest, byte[] publicKey) {
    String node = guest.node();
    if (admission == null) {
      rollCall.record(node, publicKey);
      List<String> missing = rollCall.missing();
      throw TRY_AGAIN.exception(
          missing.isEmpty() ? "creating the cluster" : "waiting for " + String.join(", ", missing));
    }
    PublicNodeKey key = admission.keyOf(node, publicKey);
    if (admission.keys().list().find(node).isEmpty()) {
      admission.addMembers(List.of(guest), output);
      admission.keys().enrollFirst(key);
    }
    // A host repeats its request with the same key until it has received the response.
    KeyList keys = admission.keys().currentList();
    if (keys.find(node).filter(EnrolledKey::isValid).filter(it -> it.key().equals(key)).isEmpty()) {
      throw DENIED.exception("'%s' has joined before, and the secret enrolls it only once", node);
    }
    enrolled.add(node);
    return keys;
  }

  /**
   * Waits until the hosts are enrolled, here or by another member, and have received their files.
   *
   * @return the hosts that this server has enrolled
   */
  List<String> awaitJoined(List<String> hosts) {
    for (List<String> missing = unenrolled(hosts);
        !missing.isEmpty();
        missing = unenrolled(hosts)) {
      if (plan.isOverdue()) {
        throw TIMEOUT.exception(
            "Timed out waiting for %s to join. Run the same command there; its output gives the"
                + " reason if it cannot join.",
            String.join(", ", missing));
      }
      awaitDelivery(System.nanoTime() + POLL_INTERVAL_NS);
    }
    long deadlineNanos = System.nanoTime() + DELIVERY_TIMEOUT_NS;
    while (!delivered.containsAll(enrolled()) && System.nanoTime() - deadlineNanos < 0) {
      awaitDelivery(deadlineNanos);
    }
    for (String host : enrolled()) {
      if (!delivered.contains(host)) {
        output.console.warn(
            "'%1$s' did not finish joining; run 'rulemaker cluster invite %1$s --new-key'"
                .formatted(host));
      }
    }
    return enrolled();
  }

  private void awaitDelivery(long deadlineNanos) {
    Invitation.Guest guest = invitation.await(deadlineNanos);
    if (guest != null && delivered.add(guest.node())) {
      output.progress(guest.node() + " has joined.");
    }
  }

  private synchronized List<String> unenrolled(List<String> hosts) {
    KeyList keys = admission.keys().list();
    return hosts.stream().filter(host -> keys.find(host).isEmpty()).toList();
  }

  private synchronized List<String> enrolled() {
    return List.copyOf(enrolled);
  }

  @Override
  public void close() throws IOException {
    invitation.close();
  }
}
