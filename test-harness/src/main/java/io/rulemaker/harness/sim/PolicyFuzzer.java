package io.rulemaker.harness.sim;

import io.rulemaker.simulator.RandomChoices;
import java.util.List;

/** Generates random custom policies. Most policies compile, but some of them fail at run time. */
record PolicyFuzzer(RandomChoices random) {
  private static final List<String> CONDITIONS =
      List.of(
          "ConfiguredResource( $r : id, $i : priority ) ClusterNode( $n : name )",
          "ConfiguredResource( $r : id, $i : priority, kind == ResourceKind.PRIMITIVE )"
              + " NodeAttribute( $n : node, $v : value )",
          "Running( $r : resource, $n : node ) ResourceMeta( resource == $r, $v : value )",
          "FailCount( $r : resource, $n : node, $i : count )",
          "ClusterNode( $n : name, online ) ConfiguredResource( $r : id )"
              + " not Running( resource == $r, node == $n )",
          "ConfiguredResource( $r : id ) ClusterNode( $n : name )"
              + " accumulate( Running( node == $n, $x : resource ); $i : count( $x ) )",
          "ConfiguredResource( $r : id ) ConfiguredResource( $v : id ) NodeAttribute( $n : node )");

  private static final List<String> CONCLUSION_TYPES =
      List.of(
          "LocationScore( R, N, I, T )",
          "NodeBan( R, N, T )",
          "Stickiness( R, N, I, T )",
          "ColocationPreference( R, T, I, T )",
          "OrderDemand( R, T )",
          "OnFailDemand( R, T, \"restart\" )",
          "FailureLimit( R, I )",
          "CapacityDemand( R, T, I )",
          "FencingHold( N )",
          "QuorumDemand( T )");

  private static final List<String> NUMBERS =
      List.of(
          "$i",
          "0",
          "-1",
          "1000000",
          "-1000000",
          "2147483647",
          "$i * 2147483647",
          "1 / $i",
          "$i % 0",
          "number( $v )",
          "number( $v, 7 ) * 1000",
          "Integer.parseInt( $v )",
          "Math.round( Math.log( $i ) )");

  private static final List<String> TEXTS =
      List.of(
          "$v",
          "$r",
          "$r + $v",
          "\"\"",
          "\"nosuch\"",
          "\"stop\"",
          "null",
          "$v.substring( 3 )",
          "$v.split( \":\" ).get( 1 )",
          "String.format( \"%d\", $v )",
          "$v.replace( \"a\", $v + $v )");

  private static final String SPECIAL_CHARACTERS = "(){}[]\";:$,.=<>!&|\\\n\u0000é0 ";

  /** Returns the text of a random policy file. */
  String text() {
    StringBuilder text =
        new StringBuilder(
            "package odd;\nimport io.rulemaker.rules.fact.*;\nimport io.rulemaker.rules.place.*;\n"
                + "import io.rulemaker.rules.demand.*;\n");
    for (int i = random.between(1, 3); i > 0; i--) {
      text.append("rule \"r").append(i).append("\" when ").append(random.pick(CONDITIONS));
      text.append("\nthen insertLogical( new ").append(conclusion()).append(" ); end\n");
    }
    if (random.percent(20)) {
      int at = random.between(0, text.length() - 1);
      text.setCharAt(
          at, SPECIAL_CHARACTERS.charAt(random.between(0, SPECIAL_CHARACTERS.length() - 1)));
    }
    return text.toString();
  }

  private String conclusion() {
    StringBuilder conclusion = new StringBuilder();
    for (String word : random.pick(CONCLUSION_TYPES).split(" ")) {
      String bare = word.replace(",", "");
      conclusion.append(
          switch (bare) {
            case "R" -> random.percent(80) ? "$r" : random.pick(TEXTS);
            case "N" -> random.percent(80) ? "$n" : random.pick(TEXTS);
            case "I" -> random.pick(NUMBERS);
            case "T" -> random.pick(TEXTS);
            default -> bare;
          });
      conclusion.append(word.endsWith(",") ? ", " : " ");
    }
    return conclusion.toString();
  }
}
