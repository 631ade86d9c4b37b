/** The leader role: runs the controller and executes its effects. */
package io.rulemaker.membership.leader;
