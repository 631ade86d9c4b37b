package io.rulemaker.controller;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rulemaker.cib.value.Require;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the size limit of the member list, above which two members would share a term. */
class MembersTest {
  private static Members members(int count) {
    return Members.first(
        IntStream.range(0, count).mapToObj(i -> "n" + i).toList(), Map.of(), false);
  }

  @Test
  void rejectsInitialMemberListThatExceedsLimit() {
    assertThrows(Require.InvalidFieldException.class, () -> members(Members.RANK_LIMIT + 1));
  }

  @Test
  void rejectsNewMemberOnceLimitIsReached() {
    Members full = members(Members.RANK_LIMIT);
    assertThrows(Require.InvalidFieldException.class, () -> full.with(Map.of("extra", List.of())));
  }
}
