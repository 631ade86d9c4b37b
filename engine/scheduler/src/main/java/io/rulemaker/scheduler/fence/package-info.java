/** Schedules fencing, unfencing and shutdown of nodes (chapter 08). */
package io.rulemaker.scheduler.fence;
