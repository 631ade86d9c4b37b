package io.rulemaker.scheduler.model;

/**
 * Bit flags for the kinds of an ordering or link between two actions, {@code first} and {@code
 * then} (OG-2).
 */
public final class Kind {
  public static final int NONE = 0;

  /** Plain ordering: {@code first} runs before {@code then}. */
  public static final int ORDER = 1;

  /** If {@code first} is required, {@code then} becomes required. */
  public static final int FORCE = 1 << 1;

  /**
   * {@code then} depends on {@code first}. If {@code then} is required and cannot migrate, {@code
   * first} cannot migrate either.
   */
  public static final int NEED = 1 << 2;

  /**
   * If {@code then} is required and its resource is currently promoted, {@code first} becomes
   * required.
   */
  public static final int NEED_PROMOTED = 1 << 3;

  /** If {@code first} is unrunnable, {@code then} becomes unrunnable. */
  public static final int BLOCK = 1 << 4;

  /**
   * {@code first}, a stop, becomes required if its resource must restart or cannot start (OG-32).
   */
  public static final int RESTART = 1 << 5;

  /** A mandatory ordering constraint with {@code symmetrical=false}. */
  public static final int ASYM = 1 << 6;

  /** The two actions must not run concurrently. */
  public static final int SERIAL = 1 << 7;

  /** {@code then} becomes runnable once a minimum number of its predecessors are runnable. */
  public static final int MIN = 1 << 8;

  /** The ordering is ignored if the two actions are assigned to different nodes. */
  public static final int SAME_NODE = 1 << 9;

  /** Like {@link #FORCE}, but applies only to actions on the same node as {@code first}. */
  public static final int FORCE_SAME_NODE = 1 << 10;

  /**
   * The ordering applies only if {@code first} runs on the node where {@code then} needs capacity:
   * the target node of a migration, otherwise the node of {@code then}.
   */
  public static final int LOAD = 1 << 11;

  /**
   * The ordering applies only if {@code first} is required and both actions are on the same node.
   */
  public static final int ANTI = 1 << 12;

  /** The ordering applies only if {@code first} is not migratable. */
  public static final int IF_UNMIG = 1 << 13;

  /** {@code first} is runnable only if {@code then} is runnable and migratable. */
  public static final int MIG_GATE = 1 << 14;

  /**
   * If {@code first} is unrunnable, {@code then} is no longer a pseudo-action or part of a
   * migration. This turns the start of a resource that cannot migrate back into a regular start.
   */
  public static final int ELSE_REAL = 1 << 15;

  /** Like {@link #BLOCK}, but ignored if {@code first} is unrunnable and its resource is active. */
  public static final int REMOTE_PROBE = 1 << 16;

  /** If {@code then} is required, {@code first} is included in the graph. */
  public static final int GRAPH_FIRST = 1 << 17;

  /** If {@code first} is required and runnable, {@code then} is included in the graph. */
  public static final int GRAPH_THEN = 1 << 18;

  /** If {@code then} is required, {@code first} becomes optional. */
  public static final int CANCEL_FIRST = 1 << 19;

  /** The ordering is kept even if it makes a launcher wait for its own guest node (OG-35). */
  public static final int GUEST_OK = 1 << 20;

  /** Like {@link #FORCE} if {@code first} is runnable, and like {@link #ORDER} otherwise. */
  public static final int FORCE_IF_RUNNABLE = 1 << 21;

  private Kind() {}
}
