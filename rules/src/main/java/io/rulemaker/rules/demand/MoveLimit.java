package io.rulemaker.rules.demand;

import org.jspecify.annotations.NullMarked;

/**
 * Puts a resource into a set of which only some may move at once, or within a period. The others
 * wait for their turn. Recovery from a failure never waits.
 *
 * @param resource the resource; a member stands for its whole group or clone
 * @param set the name of the set, shown in explanations
 * @param moves how many resources of the set may move
 * @param periodSeconds how long a completed move still counts; 0 to limit only simultaneous moves
 */
@NullMarked
public record MoveLimit(String resource, String set, int moves, int periodSeconds) {
  /** Creates a limit on simultaneous moves. */
  public MoveLimit(String resource, String set, int moves) {
    this(resource, set, moves, 0);
  }

  /** Also counts the moves that were completed within this time. */
  public MoveLimit withPeriodSeconds(int periodSeconds) {
    return new MoveLimit(resource, set, moves, periodSeconds);
  }
}
