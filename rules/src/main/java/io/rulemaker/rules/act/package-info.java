/**
 * Facts and conclusions of the ACT phase, which decides which actions may run and how a resource
 * moves.
 */
package io.rulemaker.rules.act;
