package io.rulemaker.node.worker;

import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.common.DaemonThread;
import io.rulemaker.node.worker.Frame.Failure;
import io.rulemaker.node.worker.Frame.Kind;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.compiler.PolicyArtifact;
import io.rulemaker.rules.compiler.PolicyCompiler;
import io.rulemaker.rules.compiler.PolicyCompilers;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The program of a worker process. It runs the analyses that arrive on standard input, one at a
 * time, and exits as soon as standard input ends, even during an analysis.
 */
public final class WorkerMain {
  private final DataOutputStream out = new DataOutputStream(new BufferedOutputStream(System.out));
  private final BlockingQueue<Frame> received = new LinkedBlockingQueue<>();

  private WorkerMain() {}

  /** Serves the node service. The argument names the worker in process listings. */
  public static void main(String[] arguments) throws Exception {
    WorkerMain worker = new WorkerMain();
    System.setOut(System.err); // Stray output must not corrupt the protocol.
    new DaemonThread(worker::receive, "receiver").start();
    PolicyCompilers.use(worker::compile);
    worker.serve();
  }

  private void receive() {
    DataInputStream in = new DataInputStream(System.in);
    try {
      while (true) {
        received.add(Frame.read(in, Integer.MAX_VALUE));
      }
    } catch (IOException e) {
      Runtime.getRuntime().halt(0); // The service has exited.
    }
  }

  private void serve() throws IOException, InterruptedException, ClassNotFoundException {
    Frame.of(Kind.READY, null).write(out);
    while (true) {
      Class<?> type = Class.forName(received.take().value(String.class));
      run((Analysis<?>) received.take().value(type)).write(out);
    }
  }

  private Frame run(Analysis<?> analysis) throws IOException {
    Failure failure;
    try {
      return Frame.of(Kind.RESULT, analysis.runReporting(this::report));
    } catch (AdminException e) {
      failure = new Failure(e.kind(), e.getMessage());
    } catch (PolicyFailure e) {
      failure = new Failure(AdminException.Kind.INVALID_CONFIGURATION, e.getMessage());
    } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
      e.printStackTrace(); // The service logs standard error.
      failure = new Failure(AdminException.Kind.INTERNAL, "internal error: " + e);
    }
    return Frame.of(Kind.FAILURE, failure);
  }

  /** Reports each full percent of an analysis. */
  private void report(int done, int total) {
    try {
      if (100L * done / total != 100L * (done - 1) / total) {
        Frame.of(Kind.PROGRESS, new Frame.Advance(done, total)).write(out);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Gets compiled policies from the service, because compiling needs a process of its own. */
  private List<PolicyArtifact> compile(List<String> texts) {
    try {
      Frame.of(Kind.COMPILE, texts).write(out);
      Frame reply = received.take();
      if (reply.kind() == Kind.FAILURE) {
        throw new PolicyCompiler.Unavailable(reply.value(Failure.class).message(), null);
      }
      List<PolicyArtifact> artifacts = new ArrayList<>();
      for (byte[] bytes : reply.value(byte[][].class)) {
        artifacts.add(PolicyArtifact.fromBytes(bytes));
      }
      return artifacts;
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException("Cannot get compiled policies from the node service", e);
    }
  }
}
