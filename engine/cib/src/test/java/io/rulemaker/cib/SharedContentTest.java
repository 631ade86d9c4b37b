package io.rulemaker.cib;

import static io.rulemaker.cib.ElementEncoderTest.change;
import static io.rulemaker.cib.ElementEncoderTest.document;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests that copies, which share their content, behave like independent documents. */
class SharedContentTest {
  @Test
  void changesAffectNoOtherCopy() {
    Random random = new Random(1);
    List<Element> copies = new ArrayList<>(List.of(document(3, 4)));
    List<String> texts = new ArrayList<>(List.of(CibWriter.write(copies.get(0))));
    for (int round = 0; round < 500; round++) {
      int index = random.nextInt(copies.size());
      copies.add(copies.get(index).copy());
      texts.add(texts.get(index));
      change(copies.get(index), random);
      texts.set(index, CibWriter.write(copies.get(index)));
    }

    assertEquals(texts, copies.stream().map(CibWriter::write).toList());
  }

  @Test
  void keepsTheChildrenOfACopyWhoseRootIsChangedFirst() {
    Element copy = document(2, 3).copy().set("epoch", "2");

    assertEquals(9, copy.copy().size());
  }

  @Test
  void copySeesAChangeOfAChildThatHasTwoParents() {
    Element first = document(1, 1);
    Element shared = first.children().get(0);
    assertEquals(3, first.copy().size());
    new Element("second").add(shared);
    assertEquals(3, first.copy().size());

    shared.add(new Element("new"));

    assertEquals(4, first.copy().size());
  }

  @Test
  void derivesAValueOnlyFromChangedEntries() {
    List<String> read = new ArrayList<>();
    Derived<Integer> sum =
        Derived.fromEntries(
            entry -> {
              read.add(entry.id());
              return Integer.parseInt(entry.get("rc-code"));
            },
            values -> values.mapToInt(Integer::intValue).sum());
    Element document = document(2, 3);
    assertEquals(42, sum.of(document));
    read.clear();

    Element copy = document.copy();
    copy.children().get(1).children().get(2).set("rc-code", "0");

    assertEquals(List.of(35, 42), List.of(sum.of(copy), sum.of(document)));
    assertEquals(List.of("r2"), read);
  }
}
