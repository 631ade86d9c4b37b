/**
 * Defines which conclusions can cause split brain, and which of two conflicting conclusions is
 * safer.
 */
package io.rulemaker.rules.safety;
