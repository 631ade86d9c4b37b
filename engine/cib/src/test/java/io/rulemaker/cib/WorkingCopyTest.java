package io.rulemaker.cib;

import static io.rulemaker.cib.ElementEncoderTest.change;
import static io.rulemaker.cib.ElementEncoderTest.document;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests that a reset makes a working copy equal to its original, whichever of them changed. */
class WorkingCopyTest {
  private final WorkingCopy working = new WorkingCopy();

  @Test
  void copyEqualsOriginalAfterRandomChangesToBoth() {
    Random random = new Random(1);
    Element cib = document(4, 10);
    for (int round = 0; round < 1_000; round++) {
      Element copy = working.resetTo(cib);
      assertTrue(cib.contentEquals(copy), "round " + round);
      copy.walk(each -> each.children().forEach(child -> assertSame(each, child.parent())));

      Element before = cib.copy();
      changeSome(copy, random);
      assertTrue(before.contentEquals(cib), "the original changed in round " + round);
      changeSome(cib, random);
      cib = round % 100 == 99 ? cib.copy() : cib;
    }
  }

  private static void changeSome(Element document, Random random) {
    for (int changes = random.nextInt(4); changes > 0; changes--) {
      change(document, random);
    }
  }

  @Test
  void unchangedElementsKeepIdentityAndRevision() {
    Element cib = document(3, 2);
    Element copy = working.resetTo(cib);
    Element untouched = copy.children().get(2);
    int revision = untouched.revision();
    cib.children().get(0).detach();
    copy.children().get(1).set("crmd", "offline");

    assertSame(untouched, working.resetTo(cib).children().get(1));
    assertEquals(revision, untouched.revision());
  }
}
