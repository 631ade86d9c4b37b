package io.rulemaker.rules.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.compiler.Examples.Example;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.drools.model.codegen.ExecutableModelProject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.kie.api.KieBase;
import org.kie.api.KieServices;
import org.kie.api.conf.EventProcessingOption;
import org.kie.api.io.ResourceType;
import org.kie.api.runtime.KieSession;
import org.kie.api.runtime.KieSessionConfiguration;
import org.kie.api.runtime.conf.ClockTypeOption;
import org.kie.api.time.SessionPseudoClock;
import org.kie.internal.utils.KieHelper;

/** Compares the constructs of the Drools rule language in policies and in stock Drools. */
@Tag("long")
class DroolsConformanceTest {
  private static final String REJECTED = "rejected: ";

  static Stream<Example> supported() throws IOException {
    return Examples.read("constructs.txt").stream().filter(e -> !e.expected().startsWith(REJECTED));
  }

  static Stream<Example> rejected() throws IOException {
    return Examples.read("constructs.txt").stream().filter(e -> e.expected().startsWith(REJECTED));
  }

  @ParameterizedTest
  @MethodSource("supported")
  void behavesAsInStockDrools(Example example) throws PolicyException {
    assertEquals(example.expected(), inStockDrools(example.drl()), "stock: " + example);
    assertEquals(example.expected(), Examples.result(example.drl()), "policy: " + example);
  }

  @ParameterizedTest
  @MethodSource("rejected")
  void errorForUnsupportedConstructSuggestsAlternative(Example example) {
    String problem =
        assertThrows(PolicyException.class, () -> Examples.compile(example.drl())).getMessage();
    String name = example.expected().substring(REJECTED.length());
    assertTrue(problem.matches("(?s)1\\.drl:\\d+: [^;]*" + name + "[^;]*; \\w.*"), problem);
  }

  static String inStockDrools(String drl) {
    KieBase base =
        new KieHelper()
            .addContent(drl, ResourceType.DRL)
            .build(ExecutableModelProject.class, EventProcessingOption.STREAM);
    KieSessionConfiguration configuration = KieServices.get().newKieSessionConfiguration();
    configuration.setOption(ClockTypeOption.PSEUDO);
    KieSession session = base.newKieSession(configuration, null);
    try {
      SessionPseudoClock clock = session.getSessionClock();
      clock.advanceTime(Examples.NOW_MS, TimeUnit.MILLISECONDS);
      Examples.cluster().forEach(session::insert);
      session.fireAllRules();
      return Examples.format(session.getObjects());
    } finally {
      session.dispose();
    }
  }
}
