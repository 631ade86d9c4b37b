package io.rulemaker.harness;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.rulemaker.cib.Element;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.rules.check.Vocabulary;
import io.rulemaker.rules.fact.DecisionTime;
import io.rulemaker.scheduler.model.Problem;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Finds facts, validations and messages that compile, but lack a step of their instructions. */
class RegistrationTest {
  private static final String FACTS = "io.rulemaker.rules.fact";
  private static final String EVENTS = "io.rulemaker.rules.event";
  private static final String CHECKS = "io.rulemaker.analysis.verify";

  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages(
              FACTS,
              EVENTS,
              CHECKS,
              "io.rulemaker.rules.place",
              "io.rulemaker.scheduler.place",
              "io.rulemaker.membership");

  @Test
  void vocabularyListsEveryFact() {
    assertEach(
        Stream.concat(in(FACTS), in(EVENTS)).filter(Class::isRecord),
        type -> Vocabulary.FACTS.contains(type) || Vocabulary.OVERRIDE_FACTS.contains(type),
        "No policy can match %s. Add a fact to Vocabulary.FACTS, an event to ClusterEvent.TYPES.");
  }

  @Test
  void schedulerSuppliesEveryFact() {
    assertEach(
        Vocabulary.FACTS.stream(),
        type -> isUsedBy(type, "(?!Clock)\\w+Facts") || type == DecisionTime.class,
        "No policy receives %s. Create it in UserFacts.");
  }

  @Test
  void everyAgeAdvancesWithTheClock() {
    assertEach(
        Vocabulary.FACTS.stream().filter(type -> Vocabulary.hasField(type, "seconds")),
        type -> isUsedBy(type, "ClockFacts"),
        "A time condition on %s would not cause a decision. Add it to ClockFacts.at.");
  }

  @Test
  void everyValidationIsCalled() {
    assertEach(
        in(CHECKS).filter(type -> type.getSimpleName().endsWith("Check")),
        type -> isUsedBy(type, "ConfigurationVerifier|\\w+Check"),
        "%s never runs. Call it from ConfigurationVerifier.");
  }

  @Test
  void referenceDefinesEveryProblemCode() throws IOException {
    String reference = Files.readString(Path.of("../docs/reference/advice.md"));
    assertEach(
        Stream.of(Problem.Code.values()),
        code -> reference.contains("| `" + code + "` |"),
        "Add %s to the problem codes in docs/reference/advice.md.");
  }

  @Test
  void everyMessageHasHandler() {
    assertEach(
        messages(),
        type ->
            CLASSES.get(type).getInstanceofChecksWithTypeOfSelf().stream()
                .anyMatch(
                    check ->
                        check
                            .getOwner()
                            .getOwner()
                            .getSimpleName()
                            .matches("\\w*MessageHandler|ExecutorNode")),
        "Every node ignores %s. See 'Adding a message' in docs/design/messages.md.");
  }

  @Test
  void everyMessageWithDocumentHasTrafficClass() {
    assertEach(
        messages().filter(RegistrationTest::carriesDocument),
        type -> isUsedBy(type, "Traffic"),
        "%s can be large, and would delay heartbeats. Classify it in Traffic.");
  }

  private static boolean carriesDocument(Class<?> message) {
    return Stream.of(message.getRecordComponents())
        .map(RecordComponent::getType)
        .anyMatch(type -> type == Element.class || type == MemberMessage.StatusSnapshot.class);
  }

  private static Stream<Class<?>> messages() {
    return Stream.of(MemberMessage.class.getPermittedSubclasses());
  }

  private static Stream<Class<?>> in(String packageName) {
    return CLASSES.getPackage(packageName).getClasses().stream().map(JavaClass::reflect);
  }

  private static boolean isUsedBy(Class<?> type, String simpleNameRegex) {
    return CLASSES.get(type).getDirectDependenciesToSelf().stream()
        .map(Dependency::getOriginClass)
        .anyMatch(user -> user.getSimpleName().matches(simpleNameRegex));
  }

  private static <T> void assertEach(Stream<T> items, Predicate<T> required, String advice) {
    List<T> all = items.toList();
    assertFalse(all.isEmpty(), "found nothing to check");
    List<T> incomplete = all.stream().filter(required.negate()).toList();
    assertTrue(incomplete.isEmpty(), advice.formatted(incomplete));
  }
}
