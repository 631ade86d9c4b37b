package io.rulemaker.transport.kafka;

import io.rulemaker.transport.kafka.BrokerErrors.RetriableBrokerException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;

/**
 * Checks at startup that this node could use transactions as leader. Taking the leader's
 * transactional id would depose the leader, so the check uses another id covered by the same ACL.
 * It also makes the brokers create their transaction state in advance, rather than during an
 * emergency.
 */
record TransactionCheck(KafkaSettings settings, int patienceMs) {
  /**
   * Runs the check.
   *
   * @throws RetriableBrokerException if no broker can coordinate transactions
   */
  void check(Admin admin)
      throws RetriableBrokerException, ExecutionException, InterruptedException {
    try {
      describeLeader(admin);
      begin();
    } catch (TimeoutException e) {
      throw noCoordinatorError(e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof TimeoutException) {
        throw noCoordinatorError(e.getCause());
      }
      throw e;
    }
  }

  private void describeLeader(Admin admin) throws ExecutionException, InterruptedException {
    try {
      admin.describeTransactions(List.of(settings.leaderTransactionalId())).all().get();
    } catch (ExecutionException e) {
      if (!(e.getCause() instanceof TransactionalIdNotFoundException)) {
        throw e;
      }
    }
  }

  private void begin() {
    Map<String, String> own =
        Map.of(
            "transactional.id",
            settings.nodeTransactionalId(),
            "max.block.ms",
            String.valueOf(patienceMs));
    Producer<byte[], byte[]> producer = MessageSender.producer(settings, own);
    try {
      producer.initTransactions();
    } finally {
      producer.close(Duration.ZERO);
    }
  }

  private RetriableBrokerException noCoordinatorError(Throwable cause) {
    return new RetriableBrokerException(
        "brokers ["
            + settings.brokers()
            + "] are reachable, but no transaction coordinator is available; check that"
            + " topic [__transaction_state] has a leader, and that"
            + " transaction.state.log.replication.factor does not exceed the number of"
            + " brokers",
        cause);
  }
}
