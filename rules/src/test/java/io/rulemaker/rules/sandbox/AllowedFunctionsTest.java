package io.rulemaker.rules.sandbox;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.demand.FencingDemand;
import io.rulemaker.rules.fact.Quorum;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests that the functions in docs/reference/policies.md work after instrumentation. */
class AllowedFunctionsTest {
  private static final String POLICY =
      """
      function String numbers() {
        return Math.min( 1, 2 ) + " " + Math.max( 1L, 2L ) + " " + Math.abs( -3 ) + " "
            + Math.round( Math.floor( 1.5 ) + Math.ceil( 1.5 ) + Math.signum( 2.0 ) + Math.sqrt( 4 )
                + Math.pow( 2, 3 ) + Math.exp( 0 ) + Math.log( 1 ) + Math.log10( 100 ) )
            + " " + Math.floorMod( -1, 3 ) + " " + Math.floorDiv( -1, 3 ) + " "
            + Integer.valueOf( Integer.parseInt( "7" ) ).intValue();
      }
      function String strings( String s ) {
        return new StringBuilder().append( s.length() ).append( s.isEmpty() || s.isBlank() )
            .append( s.charAt( 1 ) ).append( s.startsWith( " a" ) && s.endsWith( "B " )
                && s.contains( "," ) && s.matches( ".a.*" ) && s.equalsIgnoreCase( " A,b " ) )
            .append( s.trim().toLowerCase() ).append( s.strip().toUpperCase().substring( 2 ) )
            .append( s.indexOf( "B" ) ).append( s.lastIndexOf( " " ) ).append( "a".hashCode() )
            .append( s.replace( " ", "_" ).replaceAll( "([aB])", "<$1>" ) )
            .append( String.join( "+", s.split( "," ) ) ).append( String.valueOf( 1.5 ) )
            .append( String.format( "%s %.1f", "x", 0.25 ) ).append( "a".compareTo( "b" ) )
            .toString();
      }
      function String collections() {
        List<String> list = new ArrayList<String>( List.of( "c", "a" ) );
        list.add( "d" );
        list.addAll( new TreeSet<String>( Set.of( "z", "b" ) ) );
        list.remove( "z" );
        list.sort( Comparator.naturalOrder() );
        Set<String> set = new HashSet<String>( List.of( "y", "x" ) );
        Map<String, Integer> map = new HashMap<String, Integer>( Map.of( "q", 1, "p", 2 ) );
        map.put( "o", map.getOrDefault( "none", 3 ) );
        map.merge( "q", 1, ( a, b ) -> a + b );
        return "" + list + set + map.keySet() + map.values() + new TreeMap( map ).entrySet()
            + list.get( 0 ) + list.indexOf( "c" ) + map.get( "p" ) + map.size()
            + ( list.containsAll( List.of( "a" ) ) && set.contains( "x" ) && map.containsKey( "o" ) );
      }
      function String streams( List<Integer> l ) {
        return "" + l.stream().filter( x -> x > 1 ).map( x -> x * 2 ).sorted().distinct().limit( 2 ).toList()
            + l.stream().mapToInt( x -> x ).sum() + l.stream().mapToInt( x -> x ).max().getAsInt()
            + l.stream().mapToInt( x -> x ).min().orElse( 0 ) + l.stream().count()
            + l.stream().mapToInt( x -> x ).average().orElse( 0 ) + l.stream().findFirst().get()
            + ( l.stream().anyMatch( x -> x > 2 ) && l.stream().allMatch( x -> x > 0 )
                && l.stream().noneMatch( x -> x > 9 ) );
      }
      function String time() {
        return java.time.Instant.ofEpochSecond( 0 ).atZone( java.time.ZoneId.of( "Asia/Tokyo" ) ).getHour()
            + " " + java.time.Duration.ofHours( 1 ).toMinutes();
      }
      rule "r" when Quorum() then
        insertLogical( new FencingDemand( "numbers", numbers() ) );
        insertLogical( new FencingDemand( "strings", strings( " a,B " ) ) );
        insertLogical( new FencingDemand( "collections", collections() ) );
        insertLogical( new FencingDemand( "streams", streams( List.of( 3, 1, 2, 2 ) ) ) );
        insertLogical( new FencingDemand( "time", time() ) );
      end
      """;

  @Test
  void documentedFunctionsReturnTheirUsualResults() throws PolicyException {
    Map<String, String> results = new TreeMap<>();
    new Attempt(POLICY)
        .run(Path.of("unused"), List.of(new Quorum(true)))
        .of(FencingDemand.class)
        .forEach(each -> results.put(each.node(), each.reason()));
    assertEquals(
        Map.of(
            "numbers", "1 2 3 17 2 -1 7",
            "strings", "5falseatruea,bB3497_<a>,<B>_ a+B 1.5x 0.3-1",
            "collections", "[a, b, c, d][y, x][q, p, o][2, 2, 3][o=3, p=2, q=2]a223true",
            "streams", "[4, 6]83142.03true",
            "time", "9 60"),
        results);
  }
}
