/** Describes a decision for operators: its effects, and the problems that need attention. */
package io.rulemaker.scheduler.summary;
