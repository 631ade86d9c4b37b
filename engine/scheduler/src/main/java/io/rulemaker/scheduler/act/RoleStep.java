package io.rulemaker.scheduler.act;

import static io.rulemaker.scheduler.model.Role.PROMOTED;
import static io.rulemaker.scheduler.model.Role.STARTED;
import static io.rulemaker.scheduler.model.Role.STOPPED;
import static io.rulemaker.scheduler.model.Role.UNPROMOTED;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Role;

/**
 * One step of a role change, as given by the role matrix (AC-17).
 *
 * @param task the operation to perform
 * @param reached the resulting role
 */
record RoleStep(Task task, Role reached) {

  private static final RoleStep START = new RoleStep(Task.START, STARTED);
  private static final RoleStep START_UNPROMOTED = new RoleStep(Task.START, UNPROMOTED);
  private static final RoleStep STOP = new RoleStep(Task.STOP, STOPPED);
  private static final RoleStep PROMOTE = new RoleStep(Task.PROMOTE, PROMOTED);
  private static final RoleStep DEMOTE = new RoleStep(Task.DEMOTE, UNPROMOTED);

  /**
   * The next step, indexed by current role (rows) and target role (columns: Stopped, Started,
   * Unpromoted, Promoted).
   */
  private static final RoleStep[][] MATRIX = {
    /* unknown    */ {STOP, STOP, STOP, STOP},
    /* Stopped    */ {null, START, START_UNPROMOTED, START_UNPROMOTED},
    /* Started    */ {STOP, null, null, PROMOTE},
    /* Unpromoted */ {STOP, STOP, null, PROMOTE},
    /* Promoted   */ {DEMOTE, DEMOTE, DEMOTE, null},
  };

  /** Returns the next step from one role toward another, or null if no step is needed. */
  static RoleStep nextStepToward(Role from, Role target) {
    return MATRIX[from.ordinal()][target.ordinal() - STOPPED.ordinal()];
  }
}
